// What a dossier comes to, in sentences: the same on the terminal, in JSON and on the cover.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "daymark/dossier/dossier.h"

namespace daymark::dossier {

/// "proved", "reported", "not shown"…: the states as people read them.
[[nodiscard]] const report::Translated& title_of(State state);

/// Whether the file counts for an accelerator of the dossier.
[[nodiscard]] bool counts(const Exhibit& exhibit);

/// The first sentence: about all questions together.
[[nodiscard]] report::Translated summary_of(const Dossier& dossier);

/// One sentence for the clause at this place of the form.
[[nodiscard]] report::Translated conclusion_of(const Dossier& dossier, std::size_t clause);

/// "for 7 of 8, L3, 2026-12-24": for how many accelerators the line has its state, at which level
/// and from when. Empty where no test can show it.
[[nodiscard]] report::Translated extent_of(const Line& line, const Dossier& dossier);

/// The form's disclosure, then who holds which power under each charter in the bundles. Empty where
/// the form has none.
[[nodiscard]] std::vector<report::Translated> disclosure_of(const Dossier& dossier);

/// Of all audits of hosts that count, each once.
[[nodiscard]] std::vector<KnownVulnerability> vulnerabilities_of(const Dossier& dossier);

/// How many files are invalid or speak against a question, whether the form asks it or not.
[[nodiscard]] std::size_t adverse_files(const Dossier& dossier);

/// What no line shows of a file, because the form does not ask for it: why it speaks against a
/// question, or why it counts for nothing.
[[nodiscard]] std::set<Errc> unasked_remarks(const Dossier& dossier, const Exhibit& exhibit);

}  // namespace daymark::dossier
