// The sections of a dossier's page.
#pragma once

#include <string>
#include <string_view>

#include "daymark/dossier/summary.h"
#include "daymark/report/page.h"

namespace daymark::dossier::internal {

[[nodiscard]] inline std::string heading(const Translated& title) {
  return report::heading_html(report::translated_html(title));
}

/// The symbol of a state, which also works without colour.
[[nodiscard]] std::string_view mark_of(State state);

/// A state badge with its symbol. `text` is HTML.
[[nodiscard]] std::string mark_html(State state, const std::string& text);

/// The badge of a line, with its GPU count, level and date.
[[nodiscard]] std::string state_html(const Line& line, const Dossier& dossier);

/// The submitter, the recipient, the GPUs and the answer to each question.
[[nodiscard]] std::string cover_html(const Dossier& dossier);

/// The result of each GPU, the files and the shell commands. `remake` is the command that recreates
/// the page.
[[nodiscard]] std::string annexes_html(const Dossier& dossier, const std::string& remake);

/// An overview of all clauses and their states.
[[nodiscard]] std::string overview_html(const Dossier& dossier);

/// One check of a clause, with its evidence.
[[nodiscard]] std::string line_html(const Line& line, const Dossier& dossier);

/// A check whose evidence is shown with the clause of this number.
[[nodiscard]] std::string repeated_line_html(const Line& line, std::size_t clause_number,
                                             const Dossier& dossier);

/// Every difference with its explanations. It is empty if there is none.
[[nodiscard]] std::string differences_html(const Dossier& dossier);

/// Explains the states and evidence levels.
[[nodiscard]] std::string legend_html();

/// Explains why no test can show that there is no back door.
[[nodiscard]] std::string limits_html();

}  // namespace daymark::dossier::internal
