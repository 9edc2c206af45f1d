// The parts that the page of a dossier is made of.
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

/// A state with a mark that paper shows as well; `text` is markup.
[[nodiscard]] std::string mark_html(State state, const std::string& text);

/// The mark of a line, with count, level and date.
[[nodiscard]] std::string state_html(const Line& line, const Dossier& dossier);

/// Who answers to whom, for which accelerators, and with which conclusions.
[[nodiscard]] std::string cover_html(const Dossier& dossier);

/// The serials, the files, and all shell commands. `remake` makes the page again.
[[nodiscard]] std::string annexes_html(const Dossier& dossier, const std::string& remake);

/// All clauses with their states.
[[nodiscard]] std::string glance_html(const Dossier& dossier);

/// One question of a clause with its evidence.
[[nodiscard]] std::string line_html(const Line& line, const Dossier& dossier);

/// What states and levels mean.
[[nodiscard]] std::string legend_html();

/// Why nothing here says that there is no back door.
[[nodiscard]] std::string limits_html();

}  // namespace daymark::dossier::internal
