// The conclusions of a dossier, shared by the text output, the JSON output and the cover page.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "daymark/dossier/dossier.h"

namespace daymark::dossier {

/// The displayed name of a state, such as "proved", "reported" or "not shown".
[[nodiscard]] const report::Translated& title_of(State state);

/// True if the file counts as evidence for at least one GPU of the dossier.
[[nodiscard]] bool counts(const Exhibit& exhibit);

/// Summarises all checks.
[[nodiscard]] report::Translated summary_of(const Dossier& dossier);

/// One sentence about the clause with this index.
[[nodiscard]] report::Translated conclusion_of(const Dossier& dossier, std::size_t clause);

/// How many GPUs are in the line's state, with the level and date, as in "for 7 of 8, L3,
/// 2026-12-24". It is empty for an untestable check.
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

/// The number of files that are invalid or contradict a check, even one that the form omits.
[[nodiscard]] std::size_t adverse_files(const Dossier& dossier);

/// Why a file contradicts a check or does not count, for checks that the form omits. No line of the
/// dossier would show these reasons.
[[nodiscard]] std::set<Errc> unasked_remarks(const Dossier& dossier, const Exhibit& exhibit);

}  // namespace daymark::dossier
