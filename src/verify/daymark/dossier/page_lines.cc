// Renders the checks of a clause, with their evidence.
#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/dossier/page_internal.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/evidence/basis.h"

namespace daymark::dossier::internal {

namespace {

using report::escape;
using report::translated_html;

/// The most files shown for one check. Annex B lists them all.
constexpr std::size_t grounds_shown_max = 8;

std::string file_html(const Exhibit& exhibit) {
  return fmt::format("<p><code>{}</code> <code class=\"soft\">SHA-256&nbsp;{}</code></p>",
                     escape(exhibit.name), to_hex(exhibit.sha256));
}

std::string attachments_html(const std::vector<std::string>& files, const Dossier& dossier) {
  std::string out;
  for (const std::string& name : files) {
    const auto found = std::ranges::find(dossier.exhibits, name, &Exhibit::name);
    if (found != dossier.exhibits.end())
      out += translated_html(phrase::attachments_label) + file_html(*found);
  }
  return out;
}

std::string notes_html(const Exhibit& exhibit) {
  std::string out;
  for (const Translated& note : exhibit.notes)
    out += translated_html(note) + " ";
  return out.empty() ? out : "<p class=\"soft\">" + out + "</p>";
}

/// A written answer is shown in place of a reason.
bool is_written(const Finding& finding) {
  return finding.proof == Proof::statement;
}

/// What the finding is about, who reported it, and its date.
std::string circumstances_html(const Finding& finding) {
  std::string out;
  const auto add = [&](const std::string& part) { out += (out.empty() ? "" : " · ") + part; };
  if (!is_written(finding) && !finding.words[0].empty()) add(translated_html(finding.words));
  if (!finding.by.empty()) add(translated_html(phrase::reported_by.format_all(finding.by)));
  if (!is_written(finding) && finding.as_of.value != 0)
    add(translated_html(phrase::as_of) + " " + evidence::minute_in_words(finding.as_of));
  return out.empty() ? out : "<p class=\"soft wrap\">" + out + "</p>";
}

std::string ground_html(const Ground& ground, const Dossier& dossier) {
  const Finding& finding = ground.finding;
  const Exhibit& exhibit = dossier.exhibits[ground.exhibit];
  std::string out = fmt::format(
      "<div class=\"ground\"><p class=\"wrap\">{}</p>",
      translated_html(is_written(finding) ? finding.words : sentences_of(finding.reason)));
  if (is_written(finding) && finding.bearing == Bearing::open)
    out += "<p>" + translated_html(sentences_of(finding.reason)) + "</p>";
  out += circumstances_html(finding);
  if (finding.bearing != Bearing::open) out += notes_html(exhibit);
  out += file_html(exhibit) + attachments_html(finding.files, dossier);
  return out + "</div>";
}

std::string statement_html(const Translated& text, const Statement& said, const Dossier& dossier) {
  return fmt::format("<div class=\"ground\"><p class=\"wrap\">{}</p>{}{}</div>",
                     translated_html(text), file_html(dossier.exhibits[said.exhibit]),
                     attachments_html(said.files, dossier));
}

std::string exemptions_html(Proof proof, const Dossier& dossier) {
  std::string out;
  for (const Exemption& one : dossier.exemptions) {
    if (one.proof != proof) continue;
    out += statement_html(phrase::exemption_form.format_all(one.reason.by, one.reason.text),
                          one.reason, dossier);
    if (!one.is_accepted()) out += "<p><b>" + translated_html(describe_refuted(one)) + "</b></p>";
  }
  return out;
}

/// The class "keep" prevents a page break between the heading and the first piece of evidence. Both
/// elements are left open.
std::string open_box(State state, const Translated& title, const std::string& badge) {
  return fmt::format(
      "<div class=\"line {}\"><div class=\"keep\"><div class=\"head\"><h3>{}</h3>{}</div>",
      name_of(state), translated_html(title), badge);
}

}  // namespace

std::string repeated_line_html(const Line& line, std::size_t clause_number,
                               const Dossier& dossier) {
  return open_box(line.state, kind_of(line.proof).title, state_html(line, dossier)) +
         "<p class=\"soft\">" + translated_html(phrase::see_question.format_all(clause_number)) +
         "</p></div></div>\n";
}

std::string differences_html(const Dossier& dossier) {
  std::string out;
  for (const Difference& one : dossier.differences) {
    const Finding& finding = dossier.exhibits[one.exhibit].findings[one.finding];
    const State state = one.explanations.empty() ? State::differs : State::explained;
    out += open_box(state, phrase::difference_title.format_all(one.id),
                    mark_html(state, translated_html(title_of(state))));
    out += "<p>" + translated_html(describe(one, dossier)) + "</p>" + circumstances_html(finding) +
           "</div>";
    for (const Statement& said : one.explanations)
      out += statement_html(phrase::explanation_form.format_all(said.by, said.text), said, dossier);
    out += "</div>\n";
  }
  return out.empty() ? out : heading(phrase::differences_title) + out;
}

std::string line_html(const Line& line, const Dossier& dossier) {
  const ProofKind& kind = kind_of(line.proof);
  std::string out = open_box(line.state, kind.title, state_html(line, dossier));
  if (line.state == State::proved) {
    out += fmt::format("<p>{} <span class=\"soft\">{}</span></p>",
                       translated_html(sentences_of(kind.shows)),
                       translated_html(sentences_of(kind.lacks)));
  }
  if (line.state == State::declared)
    out += "<p class=\"soft\">" + translated_html(sentences_of(kind.lacks)) + "</p>";
  if (line.state == State::untestable)
    out += "<p>" + translated_html(sentences_of(kind.shows)) + "</p>";
  if (line.state == State::missing && line.grounds.empty())
    out += "<p class=\"soft\">" + translated_html(phrase::nothing_submitted) + "</p>";
  out += exemptions_html(line.proof, dossier);
  const std::size_t shown = std::min(line.grounds.size(), grounds_shown_max);
  if (shown > 0) out += ground_html(line.grounds.front(), dossier);
  out += "</div>";
  for (std::size_t i = 1; i < shown; ++i)
    out += ground_html(line.grounds[i], dossier);
  if (line.grounds.size() > shown) out += "<p>" + translated_html(phrase::more_text) + "</p>";
  return out + "</div>\n";
}

}  // namespace daymark::dossier::internal
