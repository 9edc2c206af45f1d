// Appeals (PROTOCOL §2.7): an owner's public objection to one suspension. This file parses and
// proves them, and the host's content_writer.h writes them.
//
//   entry   = COSE_Sign1 by the owner, "daymark appeal v1"
//   payload = [1, fleet, hash of the suspension, issued, text]
//
// An appeal is not an order: it restricts nothing and belongs to no stream. It sets a deadline by
// which the suspension's quorum must confirm the suspension with another order
// (ScopeContent::appeal). Otherwise the suspension ends.
#pragma once

#include <string_view>

#include "daymark/order/charter.h"
#include "daymark/order/proven.h"

namespace daymark::order {

inline constexpr std::string_view appeal_purpose = "daymark appeal v1";
/// Largest size of a whole entry.
inline constexpr std::size_t appeal_size_max = 1024;
inline constexpr std::size_t appeal_text_max = 512;

/// Views into the payload.
struct Appeal {
  Digest hash{};  ///< tagged_hash(appeal_purpose, payload): what a confirmation names
  FleetId fleet{};
  Digest order{};  ///< the suspension's hash
  UnixMillis issued;
  std::string_view text;  ///< not encrypted; the owner chooses what to publish
};

/// Strict. Errors: errc::appeal_malformed, errc::cbor_*.
[[nodiscard]] Result<Appeal> parse_appeal(ByteView payload);

/// Parses a whole entry without checking its signature. Errors: also errc::cose_*.
[[nodiscard]] Result<Appeal> read_appeal_entry(ByteView envelope);

/// Whether a log entry claims to be an appeal. Appeals are COSE_Sign1, and orders are COSE_Sign.
[[nodiscard]] bool is_appeal_entry(ByteView envelope);

/// An appeal as it is sent to a chip.
struct AppealMessage {
  ByteView envelope;
  std::string_view proof;  ///< tlog-proof text
};

/// Signed by the owner of the charter, and logged: made only by prove_appeal. Views the message.
class ProvenAppeal {
 public:
  [[nodiscard]] const Appeal& appeal() const { return appeal_; }

  [[nodiscard]] UnixMillis logged_at() const { return logged_at_; }

 private:
  ProvenAppeal() = default;
  friend Result<ProvenAppeal> prove_appeal(const AppealMessage& message, const Charter& charter,
                                           ProofScratch& scratch);

  Appeal appeal_;
  UnixMillis logged_at_;
};

/// Checks only the owner's signature. Errors: errc::appeal_malformed, errc::appeal_signer if
/// neither of the owner's keys signed, errc::order_charter for another fleet.
[[nodiscard]] Result<Appeal> verify_appeal(ByteView envelope, const Charter& charter);

/// Like verify_appeal, and also checks the log proof and its witnesses. No mirror is required,
/// because an appeal can only lift a restriction. Errors: also those of verify_logged.
[[nodiscard]] Result<ProvenAppeal> prove_appeal(const AppealMessage& message,
                                                const Charter& charter, ProofScratch& scratch);

}  // namespace daymark::order
