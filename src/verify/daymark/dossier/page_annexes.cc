// The sections after the clauses: the limits of testing, and the annexes.
#include <ranges>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/page_internal.h"
#include "daymark/dossier/phrases_internal.h"

namespace daymark::dossier::internal {

namespace {

using report::escape;
using report::translated_html;

constexpr std::array limits_texts{phrase::limit_of_testing, phrase::limit_of_firmware,
                                  phrase::limit_of_evidence};

std::string row_html(const Exhibit& exhibit, const Dossier& dossier) {
  std::string out = fmt::format(
      "<tr><td><code>{}</code><br><code class=\"soft\">{}</code></td>"
      "<td>{}",
      escape(exhibit.name), to_hex(exhibit.sha256), translated_html(title_of(exhibit.kind)));
  if (exhibit.problem != Errc{}) {
    out += fmt::format("<br><span class=\"state contradicted\">!</span> {}",
                       translated_html(sentences_of(exhibit.problem)));
  }
  for (const Errc remark : unasked_remarks(dossier, exhibit))
    out += "<br>" + translated_html(sentences_of(remark));
  return out + "</td></tr>\n";
}

std::string files_html(const Dossier& dossier) {
  std::string out = heading(phrase::files_title);
  out += fmt::format("<table><thead><tr><th>{}, SHA-256</th><th>{}</th></tr></thead><tbody>",
                     translated_html(phrase::file_column), translated_html(phrase::type_column));
  for (const Exhibit& exhibit : dossier.exhibits) {
    if (is_sent(exhibit)) out += row_html(exhibit, dossier);
  }
  return out + "</tbody></table>\n";
}

/// One row for each GPU, with its state in each check.
std::string gpus_html(const Dossier& dossier) {
  std::string out = heading(phrase::serials_title);
  if (dossier.serials.empty())
    return out + "<p>" + translated_html(phrase::no_subject_text) + "</p>\n";
  std::vector<const Line*> checks = distinct_checks(dossier);
  std::erase_if(checks, [](const Line* line) { return line->gpu_states.empty(); });
  out += "<p>";
  for (const State state : states_from_worst | std::views::reverse)
    out += mark_html(state, translated_html(title_of(state))) + " ";
  out += "</p><div class=\"table\"><table class=\"gpus\"><thead><tr><th>#</th><th>" +
         translated_html(phrase::serial_column) + "</th>";
  for (const Line* line : checks)
    out += "<th>" + translated_html(kind_of(line->proof).title) + "</th>";
  out += "</tr></thead><tbody>";
  for (std::size_t i = 0; i < dossier.serials.size(); ++i) {
    out += fmt::format("<tr><td>{}</td><td>{}</td>", i + 1, escape(dossier.serials[i]));
    for (const Line* line : checks)
      out += fmt::format("<td>{}</td>", mark_of(line->gpu_states[i]));
    out += "</tr>\n";
  }
  return out + "</tbody></table></div>\n";
}

}  // namespace

std::string limits_html() {
  std::string out = heading(phrase::limits_title) + "<ul>";
  out += "<li>" + translated_html(sentences_of(errc::dossier_shows_back_door)) + "</li>";
  for (const Phrase& text : limits_texts)
    out += "<li>" + translated_html(text) + "</li>";
  return out + "</ul>\n";
}

std::string annexes_html(const Dossier& dossier, const std::string& remake) {
  std::string checks;
  for (const Exhibit& exhibit : dossier.exhibits)
    if (!exhibit.command.empty()) checks += escape(exhibit.command) + "\n";
  std::string out = "<div class=\"annex\">" + gpus_html(dossier) + files_html(dossier) +
                    heading(phrase::commands_title);
  if (!checks.empty())
    out += fmt::format("<p>{}</p><pre>{}</pre>\n", translated_html(phrase::verify_text), checks);
  out +=
      fmt::format("<p>{}</p><pre>{}</pre>\n", translated_html(phrase::remake_text), escape(remake));
  return out + "</div>\n";
}

}  // namespace daymark::dossier::internal
