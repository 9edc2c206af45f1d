// Opens, answers, decides and ends the case for denying one GPU its licence (PROTOCOL §4.3).
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "daymark/authority/client/amendment.h"
#include "daymark/authority/protocol/denial_case.h"

namespace daymark::client {

/// A case, as derived from the bytes that its parties sign.
struct CaseView {
  authority::DenialCase stored;
  /// The hash of the notice. A party names it to show which notice it has read.
  Digest id{};
  order::FindingNotice notice;
  std::optional<std::string> answer;
  std::optional<order::Finding> finding;
  std::string signed_by;  ///< Such as "maker".
  std::string needed;     ///< Who can complete the quorum, such as "regulator; or owner + maker".
};

/// The case with this ID, or the GPU's most advanced one, if there is any. A case in the state
/// `denied` has been proven from the log. Errors: those of the client, parse_case, verified_answer
/// and fetch_finding.
[[nodiscard]] Outcome<std::optional<CaseView>> fetch_case(const authority::AuthorityClient& server,
                                                          const ChipId& chip,
                                                          const order::Charter& charter,
                                                          const std::optional<Digest>& id = {});

/// Errors: errc::usage_wrong for an option that a notice can't contain, which it names.
[[nodiscard]] Outcome<void> check_notice(const order::FindingNotice& notice,
                                         const order::Charter& charter);

struct DenialRequest {
  ChipId chip;
  std::string code;
  std::string rule;  ///< Opens a case. If it is empty, `id` must name the open case.
  std::vector<order::Evidence> evidence;
  std::optional<Digest> id;
  std::string answer;  ///< The owner's answer, or empty.
  /// The defaults are seven days, or the charter's periods if those are longer.
  std::optional<Millis> answer_within;
  std::optional<Millis> appeal_within;
  /// Is called with the case and its finding before a key signs that. An error cancels the signing.
  std::function<Outcome<void>(const CaseView&, const order::FindingFile&)> review;
};

/// Takes the case as far as the keys allow. Answering an existing case does not also decide it, and
/// the owner's key never decides a case that it answers. Repeating a request is safe. Errors:
/// errc::usage_wrong if the request does not fit the case or the keys; those of fetch_case.
[[nodiscard]] Outcome<CaseView> advance_case(const authority::AuthorityClient& server,
                                             const DenialRequest& request, const Signing& signing);

/// Removes the GPU's cases. Returns false if it had none. Under the third edition the authority
/// refuses that while the GPU is denied. Errors: those of the client.
[[nodiscard]] Outcome<bool> restore_licence(const authority::AuthorityClient& server,
                                            const ChipId& chip);

struct ListedCase {
  ChipId chip;
  authority::CaseState state = authority::CaseState::notice;
  std::optional<Digest> id = {};  ///< An authority of an earlier release does not list it.
};

/// Errors: errc::json_malformed, those of the client.
[[nodiscard]] Outcome<std::vector<ListedCase>> list_cases(const authority::AuthorityClient& server);

/// Such as "the owner has been given notice".
[[nodiscard]] std::string_view case_state_text(authority::CaseState state);

/// A line for each case that some party must act on. It is empty if they can't be listed.
[[nodiscard]] std::string open_case_lines(const authority::AuthorityClient& server);

}  // namespace daymark::client
