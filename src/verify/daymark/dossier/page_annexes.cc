// The sections after the clauses: the limits of testing, and the annexes.
#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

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

/// Trusted public keys are listed elsewhere, and the page must not reveal where a secret key is.
bool is_listed(const Exhibit& exhibit) {
  if (exhibit.kind == FileKind::secret_key || exhibit.kind == FileKind::public_key) return false;
  return exhibit.kind != FileKind::other || exhibit.problem != Errc{};
}

std::string row_html(const Exhibit& exhibit, const Dossier& dossier) {
  std::string out = fmt::format(
      "<tr><td><code>{}</code><br><code class=\"soft\">{}</code></td>"
      "<td>{}",
      escape(exhibit.name), to_hex(exhibit.sha256), translated_html(title_of(exhibit.kind)));
  if (exhibit.problem != Errc{}) {
    out +=
        fmt::format("<br><span class=\"state contradicted\">!</span> {} {}",
                    translated_html(sentences_of(exhibit.problem)), escape(exhibit.problem_words));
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
    if (is_listed(exhibit)) out += row_html(exhibit, dossier);
  }
  return out + "</tbody></table>\n";
}

std::string missing_html(const Dossier& dossier) {
  std::set<Proof> missing;
  for (const std::vector<Line>& lines : dossier.lines) {
    for (const Line& line : lines)
      if (line.state == State::missing) missing.insert(line.proof);
  }
  std::string out =
      missing.empty() ? "" : "<h3>" + translated_html(phrase::advice_title) + "</h3>\n";
  for (const Proof proof : missing) {
    const ProofKind& kind = kind_of(proof);
    std::string commands = fmt::format("{}", fmt::join(kind.commands, "\n"));
    const std::size_t place = commands.find("FORM");
    if (place != std::string::npos) commands.replace(place, 4, dossier.form.name);
    out += fmt::format("<p><b>{}</b>: {}</p><pre>{}</pre>\n", translated_html(kind.title),
                       translated_html(sentences_of(kind.get)), escape(commands));
  }
  return out;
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
  std::string out = "<div class=\"annex\">" + heading(phrase::serials_title);
  out += fmt::format(
      "<p><code>{}</code></p>\n",
      dossier.serials.empty() ? "–" : escape(fmt::format("{}", fmt::join(dossier.serials, ", "))));
  out += files_html(dossier) + heading(phrase::commands_title);
  if (!checks.empty())
    out += fmt::format("<p>{}</p><pre>{}</pre>\n", translated_html(phrase::verify_text), checks);
  out +=
      fmt::format("<p>{}</p><pre>{}</pre>\n", translated_html(phrase::remake_text), escape(remake));
  return out + missing_html(dossier) + "</div>\n";
}

}  // namespace daymark::dossier::internal
