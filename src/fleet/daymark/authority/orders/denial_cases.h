// The cases for denying single GPUs their licence (PROTOCOL §4.3). A case begins with a notice, and
// collects the owner's answer and the signatures on the decision. Before the third edition, every
// batch then denies the GPU until the case is removed. Under the third, each party may have its own
// case, and the denial follows from the log (§14.5).
#pragma once

#include <array>
#include <map>
#include <optional>

#include "daymark/authority/orders/finding_desk.h"
#include "daymark/authority/protocol/batch_terms.h"

namespace daymark::authority {

enum class CaseState : std::uint8_t {
  notice,   ///< There is no decision yet.
  decided,  ///< The decision is not logged yet, usually because it needs more signatures.
  denied,
  /// Before the third edition: the finding is logged, but not valid under the charter in force.
  /// Signers would refuse a whole batch that cited it, so the GPU is licensed again.
  superseded
};

inline constexpr std::array<std::string_view, 4> case_state_names{"notice", "decided", "denied",
                                                                  "void"};

[[nodiscard]] inline std::string_view name_of(CaseState state) {
  return case_state_names[static_cast<std::size_t>(state)];
}

struct DenialCase {
  ChipId chip;
  order::NoticeFile notice;
  std::optional<order::FindingFile> finding;
  CaseState state = CaseState::notice;
  std::string opened_by = {};  ///< Under the third edition. It is not encoded.
};

/// The longest time that a notice may give the owner to answer, or nothing before the third
/// edition.
[[nodiscard]] std::optional<Millis> longest_answer_time(const order::Charter& charter);

/// The hash of the case's notice.
[[nodiscard]] Digest id_of(const DenialCase& one);

/// [notice file, finding file or empty, state]
[[nodiscard]] std::vector<Byte> print_case(const DenialCase& one);
/// Checks that the finding decides the notice, but verifies no signature. Errors: errc::cbor_*,
/// errc::finding_malformed, errc::finding_chip.
[[nodiscard]] Result<DenialCase> parse_case(ByteView encoded);

/// What a batch says about the GPU. It is empty unless the case is in the state `denied`.
[[nodiscard]] std::optional<DenialTerms> denial_terms_of(const DenialCase& one);

/// Returns the text of the owner's answer, or nothing if there is no answer. Errors:
/// errc::finding_answer if the charter's owner did not sign it, or signed it for another notice.
[[nodiscard]] Result<std::optional<std::string>> verified_answer(const order::NoticeFile& file,
                                                                 const order::Charter& charter);

/// Not thread-safe. The references outlive the object.
class DenialCases {
 public:
  DenialCases(Records& records, const OrderDesk& orders) : records_(records), orders_(orders) {}

  /// The GPU's cases, the most advanced first.
  [[nodiscard]] Outcome<std::vector<DenialCase>> of(const ChipId& chip);
  /// The case with this ID, or without one the most advanced.
  [[nodiscard]] Outcome<std::optional<DenialCase>> find(const ChipId& chip,
                                                        const std::optional<Digest>& id = {});
  [[nodiscard]] Outcome<std::vector<DenialCase>> all();

  /// Opens a case, or adds the owner's answer to it. Repeating it changes nothing. Errors:
  /// errc::authority_chip_unknown; errc::usage_wrong if the GPU has another case, which under the
  /// third edition is one of `party`; errc::finding_times if the owner would have less than the
  /// notice period from `now` to answer, or too long; those of verified_answer.
  [[nodiscard]] Outcome<DenialCase> take_notice(const order::NoticeFile& file,
                                                const std::string& party, UnixMillis now);

  /// Adds a decision or more signatures to an open case, and logs the finding when they meet the
  /// quorum. Errors: errc::usage_wrong if it does not belong to the case; errc::finding_early;
  /// those of order::verify_finding, except for the quorum, and of FindingDesk::submit.
  [[nodiscard]] Outcome<DenialCase> take_finding(const order::FindingFile& file, FindingDesk& desk,
                                                 UnixMillis now);

  /// Under the third edition it removes only cases without a logged finding. Returns false if it
  /// removed none.
  [[nodiscard]] Outcome<bool> remove(const ChipId& chip);

  /// The GPUs that the next batch denies a licence.
  [[nodiscard]] Outcome<std::map<ChipId, DenialTerms>> active();

  /// What a batch or a listing says about a logged finding.
  [[nodiscard]] Outcome<DenialTerms> terms_of(const Digest& finding);

 private:
  [[nodiscard]] Outcome<DenialCase> read(const Document& document);
  [[nodiscard]] bool is_over(const DenialCase& one) const;
  [[nodiscard]] Outcome<void> add_logged(const ChipId& chip, std::vector<DenialCase>& out);
  [[nodiscard]] Outcome<std::map<ChipId, DenialTerms>> active_by_log();
  [[nodiscard]] Outcome<DenialCase> store(const DenialCase& one, UnixMillis now);
  [[nodiscard]] Outcome<void> check_new_decision(const DenialCase& open,
                                                 const order::Finding& finding, UnixMillis now);

  Records& records_;
  const OrderDesk& orders_;
};

}  // namespace daymark::authority
