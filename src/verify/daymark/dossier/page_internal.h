// The sections of a dossier's page.
#pragma once

#include <string>
#include <string_view>

#include "daymark/dossier/summary.h"

namespace daymark::dossier::internal {

extern const std::string_view page_style;
extern const std::string_view page_script;

/// All three languages side by side; the style sheet shows one. Equal texts stand once.
[[nodiscard]] std::string say(const report::Translated& text);

/// "<h2>…</h2>"
[[nodiscard]] std::string heading(const report::Translated& text);

/// A state badge, with a symbol that also works without colour. `text` is HTML.
[[nodiscard]] std::string mark_html(State state, const std::string& text);

/// The badge of a line, with its GPU count, level and date.
[[nodiscard]] std::string state_html(const Line& line, const Dossier& dossier);

/// The submitter, the recipient, the GPUs and the conclusions.
[[nodiscard]] std::string cover_html(const Dossier& dossier);

/// The serials, the files and the shell commands. `remake` is the command that recreates the page.
[[nodiscard]] std::string annexes_html(const Dossier& dossier, const std::string& remake);

/// An overview of all clauses and their states.
[[nodiscard]] std::string glance_html(const Dossier& dossier);

/// One check of a clause, with its evidence.
[[nodiscard]] std::string line_html(const Line& line, const Dossier& dossier);

/// Explains the states and evidence levels.
[[nodiscard]] std::string legend_html();

/// Explains why no test can show that there is no back door.
[[nodiscard]] std::string limits_html();

}  // namespace daymark::dossier::internal
