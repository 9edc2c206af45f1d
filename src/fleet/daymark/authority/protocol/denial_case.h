// A case for denying one GPU its licence (PROTOCOL §4.3), as the authority stores and serves it.
#pragma once

#include <array>
#include <optional>

#include "daymark/authority/protocol/batch_terms.h"
#include "daymark/order/finding.h"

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

/// The longest time for an answer, and how long a case stays open after that.
inline constexpr Millis case_patience = days(30);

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

/// What a batch says about a GPU that this finding denies.
[[nodiscard]] DenialTerms terms_of_finding(const order::Finding& finding);

/// What a batch says about the GPU. It is empty unless the case is in the state `denied`.
[[nodiscard]] std::optional<DenialTerms> denial_terms_of(const DenialCase& one);

/// Returns the text of the owner's answer, or nothing if there is no answer. Errors:
/// errc::finding_answer if the charter's owner did not sign it, or signed it for another notice.
[[nodiscard]] Result<std::optional<std::string>> verified_answer(const order::NoticeFile& file,
                                                                 const order::Charter& charter);

}  // namespace daymark::authority
