#include "daymark/inventory/stocktake/working_paper.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "daymark/inventory/stocktake/image/phrases_internal.h"
#include "daymark/inventory/stocktake/phrases_internal.h"
#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/totals.h"
#include "daymark/report/page.h"

namespace daymark::stocktake::internal {

namespace {

using report::escape;
using report::heading_html;

std::string total_cells(const SiteTotal& total) {
  const evidence::Basis& rows = total.rows;
  const std::size_t short_by = rows.asked() - rows.shown();
  return fmt::format(
      R"(<td class="n">{}</td><td class="n">{}</td><td class="n">{}{}</td><td class="n">{}</td>)"
      R"(<td class="n">{}</td><td class="n">{}</td>)",
      rows.asked(), rows.shown(), short_by == 0 ? "" : "−", short_by,
      rows.count(evidence::Strength::proved), rows.count(evidence::Strength::reported),
      total.unexpected);
}

}  // namespace

std::string parties_html(const StocktakeResult& judgement, const WorkingPaper& paper,
                         Language language) {
  const auto row = [&](const Phrase& label, const std::string& value) {
    return fmt::format("<dt>{}</dt><dd{}>{}</dd>", label.in(language),
                       value.empty() ? " class=\"blank\"" : "", escape(value));
  };
  std::string window;
  if (!judgement.challenges.empty()) {
    const auto& all = judgement.challenges;
    window = evidence::minute_in_words(std::ranges::min(all, {}, &ChallengeSummary::from).from) +
             " – " +
             evidence::minute_in_words(std::ranges::max(all, {}, &ChallengeSummary::until).until);
  }
  return "<dl>" + row(phrase::auditor_label, paper.auditor) +
         row(phrase::audited_label, paper.audited) + row(phrase::date_label, window) + "</dl>\n";
}

std::string totals_html(const StocktakeResult& judgement, Language language) {
  const auto name = [&](const std::string& text) {
    return text.empty() ? phrase::unstated_label.format(language) : escape(text);
  };
  std::string rows;
  SiteTotal sum;
  for (const SiteTotal& total : totals_by_site(judgement)) {
    rows += fmt::format("<tr><td>{}</td><td>{}</td>{}</tr>\n", name(total.hall), name(total.model),
                        total_cells(total));
    sum.rows += total.rows;
    sum.unexpected += total.unexpected;
  }
  rows += fmt::format("<tr class=\"sum\"><td>{}</td><td></td>{}</tr>\n",
                      phrase::sum_label.in(language), total_cells(sum));
  std::string caveats;
  for (const std::string& caveat : caveats_of(judgement, language))
    caveats += "<p><b>" + escape(caveat) + "</b></p>\n";
  const std::string head =
      report::columns_html({phrase::site_column, phrase::model_column}, language) +
      report::number_columns_html(
          {phrase::expected_heading, phrase::counted_heading, phrase::difference_heading,
           phrase::present_title, phrase::reported_heading, phrase::unexpected_title},
          language);
  return heading_html(phrase::totals_title.in(language)) + report::table_html(head, rows) +
         fmt::format("<p class=\"lead\">{}</p>\n", phrase::totals_note.in(language)) + caveats;
}

std::string sample_html(const StocktakeResult& judgement, const SamplePlan& plan,
                        Language language) {
  const Sample sample = draw_sample(judgement, plan);
  if (sample.drawn.empty()) return {};
  std::string rows;
  for (const GpuResult* const one : sample.drawn) {
    const std::string chassis = one->chassis.empty() ? "" : " (" + one->chassis + ")";
    const std::string_view name = one->serial.empty() ? one->uuid : one->serial;
    rows +=
        fmt::format("<tr><td>{}</td><td>{}</td><td>{}</td><td>☐</td><td class=\"m\"></td></tr>\n",
                    escape(name.empty() ? image_phrase::count_in_server.in(language) : name),
                    escape(one->model), escape(place_words(one->hall, one->host) + chassis));
  }
  const std::string text =
      sample.drawn.size() == sample.population
          ? phrase::full_count_text.format(language, sample.population, plan.confidence)
          : phrase::sample_text.format(language, sample.drawn.size(), sample.population,
                                       plan.confidence, tolerated_count(sample.population, plan),
                                       plan.tolerance);
  const std::string head =
      report::columns_html({phrase::serial_heading, phrase::model_column, phrase::location_heading,
                            phrase::matches_heading, phrase::remarks_heading},
                           language);
  return heading_html(phrase::sample_title.in(language)) + "<p class=\"lead\">" + text + "</p>\n" +
         report::table_html(head, rows);
}

std::string signatures_html(const WorkingPaper& paper, Language language) {
  const auto box = [&](const Phrase& role, const std::string& name) {
    return fmt::format("<div><b>{}</b> {}<p>{}</p></div>", role.in(language), escape(name),
                       phrase::signature_label.in(language));
  };
  return heading_html(phrase::signatures_title.in(language)) +
         fmt::format("<div class=\"signatures\">{}{}</div>\n",
                     box(phrase::auditor_label, paper.auditor),
                     box(phrase::audited_label, paper.audited));
}

}  // namespace daymark::stocktake::internal
