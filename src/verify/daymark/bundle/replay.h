// Replays the public orders of one chip, as its governor must have taken them.
//
// Under a charter of the first edition a chip attests its positions in two streams of orders, which
// have no gaps. Under one of the second it attests a chain over all that it took, from its
// enrolment on, or from where that charter followed one of the first edition.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/bundle/charters.h"
#include "daymark/bundle/verify.h"
#include "daymark/governor/documents.h"
#include "daymark/order/charter_arithmetic.h"
#include "daymark/order/leaf_file.h"
#include "daymark/order/proven.h"
#include "daymark/ranging/receipt_verifier.h"

namespace daymark::bundle {

/// What a proven leaf says, without views.
struct LeafFacts {
  bool licence = false;
  std::uint64_t id = 0;
  UnixMillis not_after;
  UnixMillis logged_at;
  std::shared_ptr<const evidence::Basis> basis;
  /// The limits of a licence, or the reason for a denial, in words.
  std::string terms = {};  // NOLINT(readability-redundant-member-init)
};

/// The first four bytes as hexadecimal, for sentences.
[[nodiscard]] std::string to_short_hex(ByteView bytes);

/// Failures name the part. Not thread-safe.
class Replay {
 public:
  /// Begins under the fleet's first charter. Errors: errc::charter_*.
  [[nodiscard]] Outcome<void> start(const std::vector<Byte>& charter);

  /// Proves one order under the charter that it names and has the chip take it. Before the
  /// enrolment stands what brought its charter about.
  /// Errors: those of prove_any, errc::bundle_chip, errc::bundle_part_missing.
  [[nodiscard]] Outcome<void> apply(const Part& part);

  /// Checks that the chip attests what these orders lead to, and nothing else. In words, what it
  /// took. Errors: errc::bundle_heads; errc::order_stream about the first order that leaves a gap.
  [[nodiscard]] Outcome<std::string> check_attested(const governor::Attestation& claims,
                                                    const std::string& part);

  /// The leaf's batch is proven, and the leaf is this chip's. Errors: as apply, those of
  /// prove_leaf.
  [[nodiscard]] Outcome<LeafFacts> prove_licence(const Part& batch, const Part& leaf,
                                                 const order::LeafFile& file);

  /// A receipt of one of the charters' beacons for this chip. Errors: errc::receipt_*.
  [[nodiscard]] Outcome<ranging::Receipt> verify_ranging(const Part& part);

  [[nodiscard]] const std::optional<crypto::PublicKey>& chip() const { return chip_; }

  [[nodiscard]] const order::StreamHead& fleet_head() const { return fleet_; }

  [[nodiscard]] const order::StreamHead& own_head() const { return own_; }

  [[nodiscard]] const Digest& first_charter() const { return first_charter_; }

  /// Whether the chip is under a charter that is marked as a trial.
  [[nodiscard]] bool under_trial() const { return held_ != nullptr && held_->trial; }

  [[nodiscard]] bool only_meters() const {
    return held_ != nullptr && order::is_metering_only(*held_);
  }

  /// Where in the application the order of this receipt stands. Errors: errc::bundle_receipt;
  /// errc::bundle_heads where the chip had taken anything else by then.
  [[nodiscard]] Result<std::size_t> place_of(const governor::OrderReceipt& receipt) const;
  /// The same of an order. Errors: errc::bundle_receipt.
  [[nodiscard]] Result<std::size_t> place_of(const Digest& order) const;

  [[nodiscard]] const std::vector<Statement>& statements() const { return statements_; }

 private:
  [[nodiscard]] Outcome<const order::Charter*> charter_of(const governor::OrderParts& parts,
                                                          const std::string& name) const;
  [[nodiscard]] Outcome<void> take(const order::ProvenOrder& proven, const order::Charter& charter,
                                   const std::string& name);
  [[nodiscard]] Outcome<void> enrol(const order::ProvenOrder& proven, const order::Charter& charter,
                                    const std::string& name);
  [[nodiscard]] Outcome<void> follow(const order::ProvenOrder& proven, const std::string& name);
  void hold(const order::Charter& charter);
  void chain(const governor::Taken& value);
  [[nodiscard]] Outcome<void> take_over_charter(const order::ProvenOrder& proven,
                                                const std::string& name);
  void note(const order::ProvenOrder& proven, const order::Charter& charter);

  Charters charters_;
  Digest first_charter_{};
  std::optional<crypto::PublicKey> chip_;
  const order::Charter* held_ = nullptr;  ///< by the chip
  order::StreamHead fleet_;
  order::StreamHead own_;
  order::StreamHead fleet_at_enrolment_;
  bool positioned_ = false;             ///< what the chip attests rests on positions
  std::optional<Failure> gap_;          ///< the first order that does not follow in its stream
  std::vector<governor::Taken> chain_;  ///< its values; empty under a charter of the first edition
  std::vector<Digest> applied_;
  std::vector<Statement> statements_;
  ranging::ReceiptVerifier rangings_;
  std::unique_ptr<order::ProofScratch> scratch_ = std::make_unique<order::ProofScratch>();
};

}  // namespace daymark::bundle
