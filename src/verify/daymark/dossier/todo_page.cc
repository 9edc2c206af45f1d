#include "daymark/dossier/todo_page.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/dossier/phrases_internal.h"
#include "daymark/dossier/statements_internal.h"
#include "daymark/dossier/summary.h"
#include "daymark/report/page.h"

namespace daymark::dossier {

namespace {

using report::escape;
using report::translated_html;

std::string item_html(const std::string& html) {
  return "<li>" + html + "</li>\n";
}

std::string todo_section(const Translated& title, const std::string& items,
                         const Translated& advice = {}) {
  if (items.empty()) return {};
  return report::heading_html(translated_html(title)) + "<p>" + translated_html(advice) +
         "</p><ul>" + items + "</ul>\n";
}

std::string file_item(const Exhibit& exhibit, const std::string& html) {
  return item_html("<code>" + escape(exhibit.name) + "</code>: " + html);
}

std::string file_items(const Dossier& dossier) {
  std::string out;
  for (const Exhibit& exhibit : dossier.exhibits) {
    if (exhibit.problem != Errc{}) {
      out += file_item(exhibit, translated_html(sentences_of(exhibit.problem)) + " " +
                                    escape(exhibit.problem_words));
    } else if (exhibit.kind == FileKind::other) {
      out += file_item(exhibit, translated_html(title_of(exhibit.kind)));
    }
    for (const auto& [problem, words] : exhibit.other_problems)
      out += file_item(exhibit, translated_html(sentences_of(problem)) + " " + escape(words));
    std::map<Errc, Translated> reasons;
    for (const Finding& finding : exhibit.findings) {
      const Translated advice = advice_on(finding.reason);
      if (!advice[0].empty()) reasons.try_emplace(finding.reason, advice);
      if (is_beyond_explanation(finding)) reasons.try_emplace(finding.reason, finding.words);
    }
    for (const auto& [reason, details] : reasons) {
      out += file_item(exhibit,
                       translated_html(sentences_of(reason)) + " " + translated_html(details));
    }
  }
  return out;
}

std::string writing_items(const Dossier& dossier) {
  std::string out;
  if (dossier.submitter.empty() || dossier.recipient.empty())
    out += item_html(translated_html(phrase::todo_parties));
  for (std::size_t i = 0; i < dossier.lines.size(); ++i) {
    const auto line = std::ranges::find(dossier.lines[i], Proof::statement, &Line::proof);
    if (line == dossier.lines[i].end() || line->state != State::missing) continue;
    const Clause& clause = dossier.form.clauses[i];
    out += item_html(translated_html(phrase::todo_answer.format_all(clause.id, clause.text)));
  }
  for (const Exemption& one : dossier.exemptions) {
    if (!one.is_accepted())
      out += item_html(translated_html(phrase::todo_withdraw.format_all(describe_refuted(one))));
  }
  for (const Difference& one : dossier.differences) {
    if (!one.explanations.empty()) continue;
    out +=
        item_html(translated_html(phrase::todo_explain.format_all(one.id, describe(one, dossier))));
  }
  return out;
}

std::string evidence_items(const Dossier& dossier) {
  std::string out;
  for (const Line* line : distinct_checks(dossier)) {
    const std::size_t missing = count_of(*line, State::missing);
    if (missing == 0) continue;
    const ProofKind& kind = kind_of(line->proof);
    std::string html = fmt::format("<b>{}</b>", translated_html(kind.title));
    if (!dossier.serials.empty())
      html += " " + translated_html(phrase::todo_count.format_all(missing, dossier.serials.size()));
    html += fmt::format("<p>{}</p><pre>{}</pre>", translated_html(sentences_of(kind.get)),
                        escape(fmt::to_string(fmt::join(kind.commands, "\n"))));
    if (internal::file_that_applies(dossier.exhibits, kind.proof) == nullptr) {
      const Phrase& hint =
          needs_enrolment(kind.proof) ? phrase::todo_not_enrolled : phrase::todo_exempt;
      html += "<p>" + translated_html(hint.format_all(kind.name)) + "</p>";
    }
    out += item_html(html);
  }
  return out;
}

}  // namespace

std::string todo_page_of(const Dossier& dossier, Language first) {
  std::string items =
      todo_section(phrase::todo_writing_title, writing_items(dossier), phrase::todo_writing_text) +
      todo_section(phrase::todo_files_title, file_items(dossier)) +
      todo_section(phrase::todo_evidence_title, evidence_items(dossier));
  if (items.empty()) items = "<p>" + translated_html(phrase::todo_nothing) + "</p>\n";
  const report::Page page{.style = report::PageStyle::dossier,
                          .title = std::string(phrase::todo_title.in(first)),
                          .language = first,
                          .has_language_switch = true};
  return page.render(fmt::format("<h1>{}</h1>\n<p>{}</p>\n{}", translated_html(phrase::todo_title),
                                 translated_html(phrase::todo_text.format_all(dossier.form.title)),
                                 items));
}

}  // namespace daymark::dossier
