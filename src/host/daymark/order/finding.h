// Findings (PROTOCOL §4.3): why a chip is denied its licence, with the owner's answer, on record.
//
//   notice  = [1, fleet, chip / null, code, rule, [[kind, digest]…], issued, answer until]
//   answer  = COSE_Sign1 by the owner, "daymark finding answer v1": [1, fleet, notice hash, issued,
//             text]
//   content = [notice, answer / null, decided, denies, text, appeal until]
//   payload = [1, fleet, commitment, box, [sealed key…]]
//   entry   = COSE_Sign by the quorum of a suspension, "daymark finding v1"
//
// A finding is not an order, and belongs to no stream. A denial that cites it stops a GPU, so it
// needs the same parties as a suspension. Its content is encrypted like that of an order.
// docs/spec/orders.md shows an example.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/base/random.h"
#include "daymark/crypto/signer.h"
#include "daymark/order/charter.h"
#include "daymark/order/denial.h"
#include "daymark/order/order_file.h"

namespace daymark::order {

inline constexpr std::string_view finding_answer_purpose = "daymark finding answer v1";
inline constexpr std::string_view finding_notice_purpose = "daymark finding notice v1";
inline constexpr std::size_t finding_evidence_max = 8;
inline constexpr std::size_t finding_text_max = 512;
inline constexpr std::size_t finding_code_max = 64;
/// The largest file, which is also the largest that the authority accepts.
inline constexpr std::size_t finding_file_size_max = order_file_size_max;

/// The kind of document that a piece of evidence is the SHA-256 of.
enum class EvidenceKind : std::uint8_t { attestation = 1, receipt = 2, verdict = 3, other = 4 };

struct Evidence {
  EvidenceKind kind = EvidenceKind::other;
  Digest digest{};
  friend bool operator==(const Evidence&, const Evidence&) = default;
};

/// An allegation against a GPU or the whole fleet, and the deadline for the owner's answer.
struct FindingNotice {
  FleetId fleet{};
  std::optional<ChipId> chip;  ///< none: the fleet
  std::string code;            ///< the rule's stable identifier
  std::string rule;            ///< the same as a sentence
  std::vector<Evidence> evidence;
  UnixMillis issued;
  UnixMillis answer_until;
  friend bool operator==(const FindingNotice&, const FindingNotice&) = default;
};

/// Errors of all parsers: errc::finding_malformed, errc::cbor_*.
[[nodiscard]] Result<FindingNotice> parse_notice(ByteView encoded);
[[nodiscard]] std::vector<Byte> write_notice(const FindingNotice& notice);
/// What an answer names: tagged_hash(finding_notice_purpose, notice).
[[nodiscard]] Digest notice_hash(ByteView notice);

/// Returns the owner's answer to a notice as a COSE_Sign1. Errors: those of parse_notice and of the
/// signer.
[[nodiscard]] Outcome<std::vector<Byte>> make_finding_answer(ByteView notice, UnixMillis issued,
                                                             std::string_view text,
                                                             crypto::Signer& owner);

/// The file that is passed to the owner and back: [1, notice, answer / null].
struct NoticeFile {
  std::vector<Byte> notice;
  std::vector<Byte> answer;  ///< empty: none yet
};

[[nodiscard]] Result<NoticeFile> parse_notice_file(ByteView encoded);
[[nodiscard]] std::vector<Byte> print_notice_file(const NoticeFile& file);

/// The signers' decision.
struct Decision {
  UnixMillis decided;
  bool denies = true;  ///< false if it is dismissed, so that no denial may cite it
  std::string text;
  UnixMillis appeal_until;
  friend bool operator==(const Decision&, const Decision&) = default;
};

/// A decided finding, as its signers exchange it and the authority stores it: [1, payload, [[key
/// id, signature]…], salt, content].
struct FindingFile : SignedFile {};

/// Commits to the content, and encrypts it for the parties that may read suspensions, including the
/// owner. Errors: those of parse_notice, errc::finding_malformed, errc::order_size.
[[nodiscard]] Result<FindingFile> decide(const NoticeFile& file, const Decision& decision,
                                         const Charter& charter, Random& random);

/// Checks the format, and that the payload commits to the content. Errors: also
/// errc::order_commitment, errc::order_signer_duplicate.
[[nodiscard]] Result<FindingFile> parse_finding_file(ByteView encoded);
[[nodiscard]] std::vector<Byte> print_finding_file(const FindingFile& file);

/// A finding that has been parsed but not verified.
struct Finding {
  Digest hash{};
  FindingNotice notice;
  std::optional<std::string> answer;  ///< what the owner said
  Decision decision;
};

[[nodiscard]] Result<Finding> read_finding(const FindingFile& file);

/// Adds a signature by a party that did not sign yet. Errors: errc::order_charter,
/// errc::order_signer_unknown, errc::order_signer_duplicate, errc::cose_signers, the signer's.
[[nodiscard]] Outcome<void> sign_finding(FindingFile& file, const Charter& charter,
                                         crypto::Signer& signer);

/// The log entry. Errors: errc::cose_signers if nobody has signed, errc::order_size.
[[nodiscard]] Result<std::vector<Byte>> finding_envelope(const FindingFile& file);

/// Whether an entry of the log claims to be a finding.
[[nodiscard]] bool is_finding_entry(ByteView envelope);

/// Decrypts the salt and content of a log entry with a party's key. Errors: errc::seal_not_opened,
/// errc::order_commitment, and those of the parsers.
[[nodiscard]] Result<FindingFile> open_finding(ByteView envelope,
                                               const crypto::ExchangeSecretKey& key);

/// A finding that has passed all checks except the log proof. Only verify_finding creates one.
class VerifiedFinding {
 public:
  [[nodiscard]] const Finding& finding() const { return finding_; }

  [[nodiscard]] tlog::MemberSet signers() const { return signers_; }

 private:
  VerifiedFinding() = default;
  friend Result<VerifiedFinding> verify_finding(const FindingFile& file, const Charter& charter);

  Finding finding_;
  tlog::MemberSet signers_ = 0;
};

/// Checks the fleet, the commitment and the signatures. They must meet the quorum of a suspension,
/// and no signer may meet it alone. The owner must have answered or missed the deadline, and the
/// deadlines must allow the charter's notice and appeal periods. Errors: those of read_finding,
/// errc::order_charter, errc::order_quorum, errc::order_one_party, errc::cose_signature,
/// errc::order_signer_*, errc::finding_answer, errc::finding_early, errc::finding_times.
[[nodiscard]] Result<VerifiedFinding> verify_finding(const FindingFile& file,
                                                     const Charter& charter);

/// Like verify_finding, but also checks the log proof with its witnesses and mirrors, and returns
/// the log time. If the owner did not answer, the finding must have been logged after the deadline.
/// Errors: also those of verify_logged and parse_proof.
[[nodiscard]] Result<UnixMillis> prove_finding(const FindingFile& file, std::string_view proof,
                                               const Charter& charter);

}  // namespace daymark::order
