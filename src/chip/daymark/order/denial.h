// A finding as a chip reads it (PROTOCOL §14.5). Under the third edition, a logged finding is
// itself the denial. The host's order/finding.h describes the format, and also verifies the owner's
// answer.
#pragma once

#include "daymark/order/proven.h"

namespace daymark::order {

inline constexpr std::string_view finding_purpose = "daymark finding v1";

/// What a finding says. Nothing is verified. It views the content.
struct DenialContent {
  FleetId fleet{};
  bool names_chip = false;  ///< Otherwise the finding is about the whole fleet.
  ChipId chip;
  std::string_view rule;
  UnixMillis decided;
  bool denies = false;
  UnixMillis appeal_until;
};

/// Errors: errc::finding_malformed, errc::cbor_*.
[[nodiscard]] Result<DenialContent> parse_denial(ByteView content);

/// A finding must be logged within 14 days of its decision, as an order must be of its issue.
/// Otherwise a later proof of the same finding would make a later denial.
[[nodiscard]] bool is_logged_in_time(UnixMillis decided, UnixMillis logged_at);

/// A finding that denies, has the quorum of a suspension, and is logged. Only prove_denial makes
/// one.
class ProvenDenial {
 public:
  [[nodiscard]] const DenialContent& content() const { return content_; }

  [[nodiscard]] const Digest& hash() const { return hash_; }

  [[nodiscard]] UnixMillis logged_at() const { return logged_at_; }

  /// The end of its notice period.
  [[nodiscard]] UnixMillis from() const { return from_; }

  [[nodiscard]] UnixMillis until() const { return until_; }

 private:
  ProvenDenial() = default;
  friend Result<ProvenDenial> prove_denial(const OrderMessage& message, const Charter& charter,
                                           ProofScratch& scratch);

  DenialContent content_;
  Digest hash_{};
  UnixMillis logged_at_;
  UnixMillis from_;
  UnixMillis until_;
};

/// `message` has the finding's log entry as its envelope, and must outlive the result. Errors:
/// errc::finding_malformed, errc::finding_dismissed, errc::order_expired, errc::order_charter,
/// errc::order_commitment, errc::order_quorum, errc::order_one_party, errc::order_signer_*,
/// errc::cose_*, errc::proof_*.
[[nodiscard]] Result<ProvenDenial> prove_denial(const OrderMessage& message, const Charter& charter,
                                                ProofScratch& scratch);

}  // namespace daymark::order
