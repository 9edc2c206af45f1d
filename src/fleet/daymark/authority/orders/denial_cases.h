// The cases for denying single GPUs their licence (PROTOCOL §4.3). A case begins with a notice, and
// collects the owner's answer and the signatures on the decision. Before the third edition, every
// batch then denies the GPU until the case is removed. Under the third, each party may have its own
// case, and the denial follows from the log (§14.5).
#pragma once

#include <map>
#include <optional>

#include "daymark/authority/orders/finding_desk.h"
#include "daymark/authority/protocol/denial_case.h"

namespace daymark::authority {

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
