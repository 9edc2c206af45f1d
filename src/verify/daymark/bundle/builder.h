// Puts a bundle together from what an authority keeps; proves nothing, the verifier does.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/bundle/chain_search.h"
#include "daymark/bundle/charters.h"
#include "daymark/bundle/format.h"
#include "daymark/order/leaf_file.h"

namespace daymark::bundle {

/// The licence id that the chip attests: which leaf belongs into its bundle; 0 for none.
/// Errors: errc::cose_*, errc::gov_document, errc::cbor_*, about "attestation".
[[nodiscard]] Outcome<std::uint64_t> attested_licence(ByteView attestation);

/// The order that a receipt is about. Errors: errc::cose_*, errc::gov_document, errc::cbor_*.
[[nodiscard]] Result<Digest> receipted_order(ByteView receipt);

/// The parts may be added in any turn, but orders in that of the log. Not thread-safe.
class Builder {
 public:
  /// Any charter of the fleet's; others come out of the orders, or by add_charter. The bundle
  /// begins with the oldest one that leads to the chip's enrolment. Errors: errc::charter_*.
  [[nodiscard]] static Outcome<Builder> begin(std::vector<Byte> charter);

  /// Errors: errc::charter_*.
  [[nodiscard]] Outcome<void> add_charter(std::vector<Byte> charter);
  /// The hash of a charter that the orders so far rest on and that is not there: ask for it, add
  /// it, and ask again. None where all are.
  [[nodiscard]] std::optional<Digest> missing_charter() const;

  /// The same order again is left out. Errors: those of parse_signed_order and of its content.
  [[nodiscard]] Outcome<void> add_order(const governor::OrderParts& order);
  [[nodiscard]] bool has_order(const Digest& order) const;

  /// Errors: errc::order_charter where no charter so far is the batch's, those of
  /// parse_signed_order and bound_proof.
  [[nodiscard]] Outcome<void> add_leaf(const governor::OrderParts& batch,
                                       const order::LeafFile& leaf);
  void add_receipt(std::vector<Byte> receipt);
  void add_attestation(std::vector<Byte> attestation);
  void add_ranging(std::vector<Byte> receipt);
  /// Adds a receipt only if a beacon of the charters so far signed it for this chip. Errors: those
  /// of ranging::verify_receipt.
  [[nodiscard]] Outcome<void> add_verified_ranging(std::vector<Byte> receipt, const ChipId& chip);
  /// Errors: those of make_device_parts.
  [[nodiscard]] Outcome<void> add_device(ByteView file, const std::string& chain);

  /// Sorted and named, without what came after the attestation: a chip may take orders while the
  /// parts are collected. Orders stand as the chip took them, by the receipts and the chain that it
  /// attests, or by its positions under a charter of the first edition. Each has one receipt at
  /// most. Errors: errc::order_charter where a charter is missing, those of bound_proof and
  /// arrange.
  [[nodiscard]] Outcome<std::vector<Part>> finish() &&;

 private:
  /// An order with what its place depends on.
  struct Placed {
    Digest hash{};
    order::OrderKind kind = order::OrderKind::enrol;
    Digest charter{};
    std::optional<Digest> next;  ///< hash of the charter that it brings
    std::optional<order::StreamHead> fleet;
    governor::OrderParts parts;
  };

  using Orders = std::vector<const Placed*>;

  /// How far a chip came in the streams of the first edition.
  struct Position {
    order::StreamHead fleet;
    order::StreamHead own;
  };

  struct Receipt;

  Builder() = default;

  [[nodiscard]] const Placed* enrolment() const;
  [[nodiscard]] const Placed* origin_of(const Digest& charter) const;
  [[nodiscard]] Orders lineage() const;
  [[nodiscard]] Digest first_charter() const;
  [[nodiscard]] bool is_second(const Placed& order) const;
  [[nodiscard]] order::StreamHead own_place(const Placed& order) const;
  [[nodiscard]] Outcome<std::vector<Byte>> bound_part(const governor::OrderParts& order,
                                                      const Digest& charter,
                                                      const std::string& name) const;
  [[nodiscard]] std::optional<governor::Attestation> attested() const;
  [[nodiscard]] Orders in_sequence(const std::vector<Receipt>& receipts) const;
  [[nodiscard]] Orders by_position(const Position& reached) const;
  [[nodiscard]] Orders by_chain(const governor::Taken& end,
                                const std::vector<Receipt>& receipts) const;
  [[nodiscard]] std::vector<Position> turning_points() const;
  [[nodiscard]] std::vector<Part> receipts_of(const Orders& orders,
                                              const std::vector<Receipt>& receipts) const;

  Charters charters_;
  Digest begun_{};
  std::vector<Placed> orders_;
  std::vector<Part> parts_;
  std::vector<Part> receipts_;
  std::vector<Part> rangings_;
};

}  // namespace daymark::bundle
