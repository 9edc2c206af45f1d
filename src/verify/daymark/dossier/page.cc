// Renders the sections of a dossier's page, and puts them together in page_of() at the end.
#include "daymark/dossier/page.h"

#include <algorithm>
#include <ranges>
#include <span>
#include <string>
#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/hex.h"
#include "daymark/base/time.h"
#include "daymark/crypto/ports.h"
#include "daymark/dossier/errors.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/dossier/summary.h"
#include "daymark/evidence/basis.h"
#include "daymark/report/page.h"

namespace daymark::dossier {
namespace {

std::string heading(const Translated& title) {
  return report::heading_html(report::translated_html(title));
}

// State badges, their legend and the overview table.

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

/// The symbol of a state, which also works without colour.
std::string_view mark_of(State state) {
  return state_marks.at(static_cast<std::size_t>(state));
}

/// A state badge with its symbol. `text` is HTML.
std::string mark_html(State state, const std::string& text) {
  return fmt::format("<span class=\"state {}\">{} {}</span>", name_of(state), mark_of(state), text);
}

/// The badge of a line, with its GPU count, level and date.
std::string state_html(const Line& line, const Dossier& dossier) {
  const Translated extent = extent_of(line, dossier);
  return mark_html(line.state, translated_html(title_of(line.state)) +
                                   (extent[0].empty() ? "" : " " + translated_html(extent)));
}

/// Explains the states and evidence levels.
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

/// An overview of all clauses and their states.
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

// Renders the checks of a clause, with their evidence.

using report::escape;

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

/// A check whose evidence is shown with the clause of this number.
std::string repeated_line_html(const Line& line, std::size_t clause_number,
                               const Dossier& dossier) {
  return open_box(line.state, kind_of(line.proof).title, state_html(line, dossier)) +
         "<p class=\"soft\">" + translated_html(phrase::see_question.format_all(clause_number)) +
         "</p></div></div>\n";
}

/// Every difference with its explanations. It is empty if there is none.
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

/// One check of a clause, with its evidence.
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

// The cover page of a dossier: parties, answers, disclosures and a signature line.

/// Annex A lists all serials.
constexpr std::size_t cover_serials_max = 3;

Translated subject_in_words(const Dossier& dossier) {
  const std::size_t count = dossier.serials.size();
  if (count == 0) return phrase::no_subject_text;
  const auto first = std::span(dossier.serials).first(std::min(count, cover_serials_max));
  const std::string serials = fmt::format("{}", fmt::join(first, ", "));
  const Translated more = count > first.size() ? phrase::annex_hint : Translated{};
  return (dossier.named.empty() ? phrase::found_form : phrase::named_form)
      .format_all(count, serials, more);
}

std::string parties_html(const Dossier& dossier) {
  const auto row = [](const Translated& label, const std::string& value) {
    return fmt::format("<dt>{}</dt><dd{}>{}</dd>", translated_html(label),
                       value.empty() ? " class=\"blank\"" : "", value);
  };
  const std::int64_t days = dossier.max_age.value / hours(24).value;
  const Translated age = days > 1 && dossier.max_age == hours(24 * days)
                             ? phrase::days_form.format_all(days)
                             : in_every_language(to_words(dossier.max_age));
  const Translated time =
      phrase::age_form.format_all(evidence::minute_in_words(dossier.as_of), age);
  std::string place;
  for (const PlaceClaim& claim : dossier.place_claims) {
    place += (place.empty() ? "" : translated_html(phrase::group_separator)) +
             translated_html(claim.text);
  }
  if (place.empty()) place = escape(dossier.place);
  if (!place.empty()) place = row(phrase::location_label, place);
  return "<dl>" + row(phrase::submitter_label, escape(dossier.submitter)) +
         row(phrase::recipient_label, escape(dossier.recipient)) +
         row(phrase::subject_label, translated_html(subject_in_words(dossier))) + place +
         row(phrase::as_of_label, translated_html(time)) + "</dl>\n";
}

/// A difference or an invalid file may concern a check that no question has.
std::string warnings_html(const Dossier& dossier) {
  std::string out;
  if (const std::size_t files = adverse_files(dossier); files > 0)
    out += "<p><b>" + translated_html(phrase::adverse_warning.format_all(files)) + "</b></p>\n";
  if (!dossier.differences.empty()) {
    const auto open = std::ranges::count_if(
        dossier.differences, [](const Difference& one) { return one.explanations.empty(); });
    out +=
        "<p><b>" +
        translated_html(phrase::differences_warning.format_all(dossier.differences.size(), open)) +
        "</b></p>\n";
  }
  return out;
}

std::string answers_html(const Dossier& dossier) {
  std::string out = heading(phrase::answers_title) + warnings_html(dossier) + "<ol>";
  for (std::size_t i = 0; i < dossier.lines.size(); ++i) {
    out += "<li><b>" + translated_html(dossier.form.clauses[i].text) + "</b>";
    for (const Translated& sentence : reply_to(dossier, i))
      out += "<p>" + translated_html(sentence) + "</p>";
    out += "</li>\n";
  }
  return out + "</ol>\n";
}

std::string caveats_html(const Dossier& dossier) {
  std::vector<Translated> notes = notes_of(dossier);
  if (std::ranges::any_of(distinct_checks(dossier), &Line::is_date_reported))
    notes.push_back(phrase::date_note);
  notes.push_back(phrase::answers_note);
  std::string out = heading(phrase::caveats_title) + "<ul>";
  for (const Translated& note : notes)
    out += "<li>" + translated_html(note) + "</li>\n";
  return out + "</ul>\n";
}

std::string vulnerabilities_html(const Dossier& dossier) {
  std::string rows;
  for (const KnownVulnerability& one : vulnerabilities_of(dossier)) {
    rows += fmt::format("<tr><td>{}</td><td>{} {}</td><td>{}</td></tr>\n",
                        escape(fmt::format("{}", fmt::join(one.ids, ", "))), escape(one.component),
                        escape(one.version), escape(one.fixed_in));
  }
  if (!rows.empty()) {
    return fmt::format(
        "{}<table class=\"cve\"><thead><tr><th>CVE</th><th>{}</th><th>{}</th></tr></thead>"
        "<tbody>{}</tbody></table>\n",
        heading(phrase::vulnerabilities_title), translated_html(phrase::installed_column),
        translated_html(phrase::fixed_column), rows);
  }
  const auto is_asked = [](const Line* line) {
    return line->proof == Proof::host && line->state != State::not_applicable;
  };
  if (std::ranges::none_of(distinct_checks(dossier), is_asked)) return {};
  const bool has_audit = std::ranges::any_of(dossier.exhibits, [](const Exhibit& exhibit) {
    return exhibit.kind == FileKind::host_audit && counts(exhibit);
  });
  return heading(phrase::vulnerabilities_title) + "<p>" +
         translated_html(has_audit ? phrase::none_known_text : phrase::no_audit_text) + "</p>\n";
}

/// The submitter, the recipient, the GPUs and the answer to each question.
std::string cover_html(const Dossier& dossier) {
  std::string disclosure;
  for (const Translated& text : disclosure_of(dossier))
    disclosure += "<p>" + translated_html(text) + "</p>\n";
  if (!disclosure.empty()) disclosure.insert(0, heading(phrase::disclosure_title));
  return parties_html(dossier) + answers_html(dossier) + vulnerabilities_html(dossier) +
         caveats_html(dossier) + disclosure + "<p class=\"seal\">" +
         translated_html(phrase::seal_label) + "</p>\n";
}

// The sections after the clauses: the limits of testing, and the annexes.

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

/// Explains why no test can show that there is no back door.
std::string limits_html() {
  std::string out = heading(phrase::limits_title) + "<ul>";
  out += "<li>" + translated_html(sentences_of(errc::dossier_shows_back_door)) + "</li>";
  for (const Phrase& text : limits_texts)
    out += "<li>" + translated_html(text) + "</li>";
  return out + "</ul>\n";
}

/// The result of each GPU, the files and the shell commands. `remake` is the command that recreates
/// the page.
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

std::string sources_html(const Form& form) {
  std::string out = fmt::format("<dt>{}</dt>", translated_html(phrase::source_label));
  for (const Source& source : form.sources) {
    out += fmt::format("<dd>{}, {}<br><a href=\"{}\">{}</a></dd>", escape(source.title),
                       escape(source.date), escape(source.address), escape(source.address));
  }
  return out;
}

std::string trust_html(const Trust& trust) {
  std::string out;
  for (const Digest& charter : trust.charters)
    out += fmt::format("<code>charter or challenge {}</code><br>", to_hex(charter));
  for (const ChipId& chip : trust.chips)
    out += fmt::format("<code>chip {}</code><br>", to_hex(chip.view()));
  for (const TrustedKey& key : trust.keys) {
    out += fmt::format("<code>{} SHA-256 {}</code><br>", escape(key.file),
                       to_hex(crypto::sha256(key.content)));
  }
  if (out.empty()) return out;
  return fmt::format("<dt>{}</dt><dd>{}<span class=\"soft\">{}</span></dd>",
                     translated_html(phrase::trusted_label), out,
                     translated_html(phrase::trust_note));
}

std::string facts_html(const Dossier& dossier) {
  std::string out = "<dl>" + sources_html(dossier.form);
  for (const auto& [label, given] :
       {std::pair(phrase::simulation_root_label, &dossier.files.simulation_root),
        std::pair(phrase::ascend_root_label, &dossier.files.ascend_root),
        std::pair(phrase::allow_label, &dossier.files.allow)}) {
    if (!*given) continue;
    out += fmt::format("<dt>{}</dt><dd><code>{} SHA-256 {}</code></dd>", translated_html(label),
                       escape((*given)->file), to_hex(crypto::sha256((*given)->content)));
  }
  return out + trust_html(dossier.trust) + "</dl>\n";
}

std::string clause_html(std::size_t number, const Dossier& dossier) {
  const Clause& clause = dossier.form.clauses[number];
  std::string out = fmt::format("<section id=\"{}\"><h2>{}. {}</h2>\n", escape(clause.id),
                                number + 1, translated_html(clause.text));
  if (!clause.where.empty()) out += fmt::format("<p class=\"where\">{}</p>", escape(clause.where));
  if (!clause.quote.empty())
    out += fmt::format("<blockquote>{}</blockquote>", escape(clause.quote));
  if (!clause.note[0].empty())
    out += fmt::format("<p class=\"note\">{}</p>", translated_html(clause.note));
  for (const Line& line : dossier.lines[number]) {
    const auto asks = [&](const Clause& one) {
      return std::ranges::count(one.proof, line.proof) > 0;
    };
    const auto& clauses = dossier.form.clauses;
    const auto first =
        static_cast<std::size_t>(std::ranges::find_if(clauses, asks) - clauses.begin());
    out += line.proof == Proof::statement || first == number
               ? line_html(line, dossier)
               : repeated_line_html(line, first + 1, dossier);
  }
  return out + "</section>\n";
}

std::string outside_control_html(const Dossier& dossier) {
  std::string out;
  for (const std::vector<Translated>& answer : outside_control_of(dossier)) {
    out += "<p>" + translated_html(answer.front()) + "</p><ul>";
    for (const Translated& text : std::span(answer).subspan(1))
      out += "<li>" + translated_html(text) + "</li>\n";
    out += "</ul>\n";
  }
  return out.empty() ? out : heading(phrase::outside_control_title) + out;
}

}  // namespace

std::string page_of(const Dossier& dossier, const PageFrame& frame) {
  std::string out =
      fmt::format("<div class=\"cover\"><p class=\"soft\">{}</p>\n<h1>{}</h1>\n{}</div>\n",
                  translated_html(dossier.files.simulation_root ? phrase::simulation_subtitle
                                                                : phrase::page_subtitle),
                  translated_html(dossier.form.title), cover_html(dossier));
  if (!dossier.form.status[0].empty())
    out += fmt::format("<p class=\"soft\">{}</p>\n", translated_html(dossier.form.status));
  out += facts_html(dossier) + overview_html(dossier) + legend_html() + differences_html(dossier);
  for (std::size_t i = 0; i < dossier.form.clauses.size(); ++i)
    out += clause_html(i, dossier);
  out += outside_control_html(dossier) + limits_html() + annexes_html(dossier, frame.remake);
  const report::Page page{.style = report::PageStyle::dossier,
                          .title = in_language(dossier.form.title, frame.first),
                          .language = frame.first,
                          .has_language_switch = true,
                          .head_html = frame.manifest_html};
  return page.render(out);
}

}  // namespace daymark::dossier
