// The conclusions of a dossier, shared by the text output, the JSON output and the cover page.
#pragma once

#include <array>
#include <set>
#include <string>
#include <vector>

#include "daymark/dossier/dossier.h"

namespace daymark::dossier {

/// The states that one GPU can be in.
inline constexpr std::array states_from_worst{State::contradicted, State::differs,  State::missing,
                                              State::explained,    State::declared, State::proved};

[[nodiscard]] bool form_asks(const Form& form, Proof proof);

/// True if the page lists the file and it is sent with the page. Trusted keys are listed apart.
[[nodiscard]] bool is_sent(const Exhibit& exhibit);

/// The displayed name of a state, such as "proved", "reported" or "not shown".
[[nodiscard]] const report::Translated& title_of(State state);

/// True if the file counts as evidence for at least one GPU of the dossier.
[[nodiscard]] bool counts(const Exhibit& exhibit);

/// Summarises all checks.
[[nodiscard]] report::Translated summary_of(const Dossier& dossier);

/// The number of GPUs of the line that are in this state.
[[nodiscard]] std::size_t count_of(const Line& line, State state);

/// One line for each check of the form, except written answers, in the order of the form.
[[nodiscard]] std::vector<const Line*> distinct_checks(const Dossier& dossier);

/// The check, the cause, the file and the first GPUs of a difference.
[[nodiscard]] report::Translated describe(const Difference& difference, const Dossier& dossier);

/// Says why the claim that a check is not applicable was not accepted.
[[nodiscard]] report::Translated describe_refuted(const Exemption& exemption);

/// Tells the submitter which option concerns a finding with this reason. It is usually empty.
[[nodiscard]] report::Translated advice_on(Errc reason);

/// True if the finding is about an invalid file or a contradiction, and not only a difference.
[[nodiscard]] bool is_beyond_explanation(const Finding& finding);

/// How many GPUs are in the line's state, with the level and date, as in "for 7 of 8, L3,
/// 2026-12-24". It is empty if the line has no basis.
[[nodiscard]] report::Translated extent_of(const Line& line, const Dossier& dossier);

/// The form's disclosure, followed by who has which powers under each charter in the bundles. It is
/// empty if the form has no disclosure.
[[nodiscard]] std::vector<report::Translated> disclosure_of(const Dossier& dossier);

/// The notes of all files, without duplicates. A stocktake that found no GPU has them too.
[[nodiscard]] std::vector<report::Translated> notes_of(const Dossier& dossier);

/// The full answer of each charter that counts, if the form has the check `outside-control`.
[[nodiscard]] std::set<std::vector<report::Translated>> outside_control_of(const Dossier& dossier);

/// The vulnerabilities from all host audits that count, without duplicates.
[[nodiscard]] std::vector<KnownVulnerability> vulnerabilities_of(const Dossier& dossier);

/// The number of files that are invalid, contradict a check or have an unexplained difference, even
/// in a check that the form omits. A refuted claim that a check is not applicable also counts.
[[nodiscard]] std::size_t adverse_files(const Dossier& dossier);

/// Why a file contradicts a check or does not count, for checks that the form omits. No line of the
/// dossier would show these reasons.
[[nodiscard]] std::set<Errc> unasked_remarks(const Dossier& dossier, const Exhibit& exhibit);

/// Returns the sentences that answer the clause with this index. Evidence against the submitter
/// comes first, then the written answer, then what the evidence shows, and then what it does not.
[[nodiscard]] std::vector<report::Translated> reply_to(const Dossier& dossier, std::size_t clause);

/// The same sentences as one text.
[[nodiscard]] report::Translated conclusion_of(const Dossier& dossier, std::size_t clause);

}  // namespace daymark::dossier
