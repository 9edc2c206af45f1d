// State badges, their legend and the overview table.
#include <fmt/format.h>

#include "daymark/dossier/page_internal.h"
#include "daymark/dossier/phrases_internal.h"

namespace daymark::dossier::internal {

namespace {

using report::translated_html;

/// Indexed by State. The symbols make a black-and-white print readable.
constexpr std::array<std::string_view, 8> state_marks{"✗", "✓", "○", "–", "?", "≠", "≈", "/"};

constexpr std::array state_meanings{phrase::contradicted_meaning, phrase::proved_meaning,
                                    phrase::reported_meaning,     phrase::not_shown_meaning,
                                    phrase::untestable_meaning,   phrase::differs_meaning,
                                    phrase::explained_meaning,    phrase::not_applicable_meaning};

constexpr std::array level_meanings{phrase::level_0, phrase::level_1, phrase::level_2,
                                    phrase::level_3, phrase::level_4};

/// One sentence that explains all evidence levels.
Translated levels_in_words() {
  return phrase::levels_text.format_all(level_meanings[0], level_meanings[1], level_meanings[2],
                                        level_meanings[3], level_meanings[4]);
}

}  // namespace

std::string_view mark_of(State state) {
  return state_marks.at(static_cast<std::size_t>(state));
}

std::string mark_html(State state, const std::string& text) {
  return fmt::format("<span class=\"state {}\">{} {}</span>", name_of(state), mark_of(state), text);
}

std::string state_html(const Line& line, const Dossier& dossier) {
  const Translated extent = extent_of(line, dossier);
  return mark_html(line.state, translated_html(title_of(line.state)) +
                                   (extent[0].empty() ? "" : " " + translated_html(extent)));
}

std::string legend_html() {
  using enum State;
  std::string out = heading(phrase::marks_title) + "<dl>";
  for (const State state :
       {proved, declared, missing, not_applicable, untestable, explained, differs, contradicted}) {
    out += fmt::format("<dt>{}</dt><dd>{}</dd>", mark_html(state, translated_html(title_of(state))),
                       translated_html(state_meanings.at(static_cast<std::size_t>(state))));
  }
  return out + fmt::format("</dl><p class=\"soft\">{}</p>\n", translated_html(levels_in_words()));
}

std::string overview_html(const Dossier& dossier) {
  std::string out = heading(phrase::glance_title) + "<p>" + translated_html(summary_of(dossier)) +
                    "</p><table class=\"glance\"><tbody>";
  for (std::size_t i = 0; i < dossier.lines.size(); ++i) {
    for (const Line& line : dossier.lines[i]) {
      const bool is_first = &line == &dossier.lines[i].front();
      out += fmt::format("<tr><td>{}</td><td>{}</td><td>{}</td></tr>\n",
                         is_first ? fmt::format("{}.", i + 1) : "",
                         translated_html(kind_of(line.proof).title), state_html(line, dossier));
    }
  }
  return out + "</tbody></table>\n";
}

}  // namespace daymark::dossier::internal
