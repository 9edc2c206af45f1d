// The cover page of a dossier: parties, answers, disclosures and a signature line.
#include <algorithm>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/time.h"
#include "daymark/dossier/page_internal.h"
#include "daymark/dossier/phrases_internal.h"
#include "daymark/dossier/reply.h"
#include "daymark/evidence/basis.h"

namespace daymark::dossier::internal {

namespace {

using report::escape;
using report::translated_html;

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

}  // namespace

std::string cover_html(const Dossier& dossier) {
  std::string disclosure;
  for (const Translated& text : disclosure_of(dossier))
    disclosure += "<p>" + translated_html(text) + "</p>\n";
  if (!disclosure.empty()) disclosure.insert(0, heading(phrase::disclosure_title));
  return parties_html(dossier) + answers_html(dossier) + vulnerabilities_html(dossier) +
         caveats_html(dossier) + disclosure + "<p class=\"seal\">" +
         translated_html(phrase::seal_label) + "</p>\n";
}

}  // namespace daymark::dossier::internal
