#include "daymark/inventory/stocktake/page.h"

#include <algorithm>
#include <cmath>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/level_name.h"
#include "daymark/base/time.h"
#include "daymark/inventory/stocktake/cloud_answers.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/inventory/stocktake/image/messages.h"
#include "daymark/inventory/stocktake/image/phrases_internal.h"
#include "daymark/inventory/stocktake/phrases_internal.h"
#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/totals.h"
#include "daymark/inventory/stocktake/working_paper.h"
#include "daymark/report/page.h"

namespace daymark::stocktake {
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

/// The auditor, the audited party and the time of the count.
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

/// The expected and counted GPUs and their difference, by site and model.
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

/// What each evidence level depends on, from L0 to L3. A stocktake never reaches L4.
constexpr std::array level_words{phrase::l0_reported_without_proof, phrase::l1_signed_by_key,
                                 phrase::l2_signed_by_tpm, phrase::l3_signed_by_gpu};

/// The listed model is hidden if one name contains the other, as with "H20" and "NVIDIA H20",
/// unless the result reports a model mismatch.
bool shows_listed_model(const GpuResult& one) {
  const std::string stated = normal_serial(one.model);
  const std::string listed = normal_serial(one.listed_model);
  const bool is_alike = !stated.empty() && (stated.contains(listed) || listed.contains(stated));
  return !is_alike || one.reason.code == errc::stocktake_stated_model;
}

class PageWriter {
 public:
  PageWriter(const StocktakeResult& judgement, const WorkingPaper& paper, Language language)
      : judgement_(judgement), paper_(paper), language_(language) {}

  [[nodiscard]] std::string write() const {
    const std::string& name = judgement_.title;
    const report::Page page{.style = report::PageStyle::stocktake,
                            .title = say(phrase::page_title) + (name.empty() ? "" : colon() + name),
                            .language = language_};
    return page.render(fmt::format("<h1>{}</h1>\n{}<p class=\"lead\"><b>{}</b></p>\n",
                                   escape(page.title), parties_html(judgement_, paper_, language_),
                                   escape(summary_of(judgement_, language_))) +
                       simulation_warning() + machines() + totals_html(judgement_, language_) +
                       counts() + attention() + clouds() + compute() +
                       sample_html(judgement_, paper_.sample, language_) + limits() +
                       signatures_html(paper_, language_) + proved() + hosts() + levels() +
                       challenges());
  }

 private:
  [[nodiscard]] std::string say(const Phrase& text) const { return text.format(language_); }

  [[nodiscard]] std::string colon() const { return say(phrase::colon); }

  [[nodiscard]] std::string heading(const Phrase& text) const {
    return report::heading_html(say(text));
  }

  [[nodiscard]] std::string simulation_warning() const {
    if (!judgement_.rehearsal) return {};
    return "<p class=\"alarm\">" + rehearsal_words(judgement_, language_) + "</p>\n";
  }

  [[nodiscard]] std::string counts() const {
    std::string out = "<div class=\"counts\">";
    const auto add = [&](GpuStatus standing) {
      const std::size_t count = total_of(judgement_, standing);
      out +=
          fmt::format("<div class=\"{}{}\"><b>{}</b>{}</div>", name_of(standing),
                      count == 0 ? " none" : "", count, title_of(judgement_, standing, language_));
    };
    add(GpuStatus::present);
    for (const GpuStatus standing : attention_order) {
      if (standing != GpuStatus::present) add(standing);
    }
    return out + "</div>\n";
  }

  [[nodiscard]] std::string attention() const {
    std::string out;
    for (const GpuStatus standing : attention_order) {
      if (standing == GpuStatus::present || count_of(judgement_, standing) == 0) continue;
      out += fmt::format("<h3 class=\"{}\"><i></i>{}</h3>\n<p class=\"lead\">{}</p>\n",
                         name_of(standing), counted_title(standing),
                         meaning_of(judgement_, standing, language_));
      out += accelerators(standing);
    }
    if (is_complete(judgement_)) {
      const Phrase& text = passes(judgement_) ? phrase::nothing_text : phrase::zone_attention_text;
      out = "<p class=\"lead\">" + say(text) + "</p>\n";
    }
    return heading(phrase::attention_text) + out + refused_answers();
  }

  [[nodiscard]] std::string refused_answers() const {
    std::string out;
    for (const HostResult& host : judgement_.hosts) {
      if (!host.refused) continue;
      out += fmt::format("<li>{}{}{}</li>\n", escape(host.file), colon(),
                         escape(reason_words(host.reason, {}, language_)));
    }
    return out.empty() ? out : "<ul>" + out + "</ul>\n";
  }

  /// For example, "Missing: 2 (and 14 more that match no row of the list)".
  [[nodiscard]] std::string counted_title(GpuStatus standing) const {
    return fmt::format("{}{}{}{}", title_of(judgement_, standing, language_), colon(),
                       total_of(judgement_, standing),
                       extra_words(judgement_, standing, language_));
  }

  [[nodiscard]] std::string proved() const {
    if (count_of(judgement_, GpuStatus::present) == 0) return {};
    return report::heading_html(counted_title(GpuStatus::present)) +
           accelerators(GpuStatus::present);
  }

  /// The reported value, followed by the value in the inventory list if that differs.
  [[nodiscard]] std::string beside_listed(const std::string& stated,
                                          const std::string& listed) const {
    if (listed.empty() || normal_serial(listed) == normal_serial(stated)) return escape(stated);
    return escape(stated) + (stated.empty() ? "" : "<br>") +
           phrase::listed_as_text.format(language_, escape(listed));
  }

  [[nodiscard]] std::string table(std::initializer_list<Phrase> columns,
                                  const std::string& rows) const {
    return report::table_html(report::columns_html(columns, language_), rows);
  }

  /// One row for each group of GPUs with the same host and result. Proved GPUs need no reason
  /// column.
  [[nodiscard]] std::string accelerators(GpuStatus standing) const {
    const bool has_reason = standing != GpuStatus::present;
    std::string rows;
    for (const GpuGroup& group : groups_of(judgement_, standing)) {
      const GpuResult& one = *group.first;
      std::string serials;
      for (std::size_t i = 0; i < group.serials.size(); ++i) {
        if (i > 0 && group.serials[i] == group.serials[i - 1]) continue;
        serials += (i == 0 ? "" : ", ") + escape(group.serials[i]);
      }
      rows += fmt::format(
          "<tr><td class=\"n\">{}</td><td>{}</td><td class=\"m\">{}</td><td>{}</td><td>{}</td>",
          group.serials.size(), serials,
          beside_listed(one.model, shows_listed_model(one) ? one.listed_model : ""),
          beside_listed(one.hall, one.listed_hall), escape(one.host));
      rows += "<td>" + (standing == GpuStatus::missing ? "" : level_name(one.level)) + "</td>";
      if (has_reason) rows += why_cell(one.reason, one.words);
      rows += "</tr>\n";
    }
    std::string head =
        report::columns_html({phrase::count_column, phrase::serials_column, phrase::model_column,
                              phrase::site_column, phrase::host_column, phrase::level_column},
                             language_);
    if (has_reason) head += report::columns_html({phrase::why_column}, language_);
    return report::table_html(head, rows);
  }

  [[nodiscard]] std::string why_cell(const Error& reason, const std::string& words) const {
    return "<td class=\"why\">" + escape(reason_words(reason, words, language_)) + "</td>";
  }

  [[nodiscard]] std::string hosts() const {
    if (judgement_.hosts.empty()) return {};
    std::string rows;
    for (const HostResult& one : judgement_.hosts) {
      rows += fmt::format(
          "<tr><td>{}</td><td>{}</td><td class=\"n\">{}</td><td>{}</td><td class=\"k\">{}</td>"
          "<td class=\"k\">{}</td><td>{}</td>",
          escape(one.hall), escape(one.host), one.accelerators, level_name(one.level),
          one.km_most ? fmt::format("≤ {:.0f} km", std::ceil(*one.km_most)) : "",
          one.time ? to_rfc3339(*one.time) : "", escape(one.file));
      // Show a reason only for rejected or repeated answers, or a problem with the TPM certificate.
      const bool has_reason = one.refused || one.reason.code == errc::stocktake_again ||
                              one.reason.code == errc::stocktake_bad_receipt;
      const Error reason = has_reason ? one.reason : Error{one.tpm_certificate, no_field, 0};
      rows += (reason.code == Errc{} ? "<td></td>" : why_cell(reason, {})) + "</tr>\n";
    }
    return heading(phrase::hosts_title) +
           table({phrase::site_column, phrase::host_column, phrase::count_column,
                  phrase::host_level_column, phrase::km_column, phrase::time_column,
                  phrase::file_column, phrase::why_column},
                 rows);
  }

  [[nodiscard]] std::string machines() const {
    if (!judgement_.image) return {};
    return heading(image_phrase::title) +
           report::list_html(image_paragraphs(judgement_, language_));
  }

  [[nodiscard]] std::string clouds() const {
    if (judgement_.cloud_answers.empty()) return {};
    return heading(phrase::cloud_title) +
           report::list_html(cloud_paragraphs(judgement_.cloud_answers, language_));
  }

  [[nodiscard]] std::string compute() const {
    if (judgement_.compute.empty()) return {};
    return heading(phrase::compute_title) +
           report::list_html(compute_sentences(judgement_, language_));
  }

  [[nodiscard]] std::string limits() const {
    return heading(phrase::text_limits_title) + report::list_html(limits_of(judgement_, language_));
  }

  [[nodiscard]] std::string levels() const {
    std::vector<std::string> items;
    items.reserve(level_words.size());
    for (const Phrase& level : level_words)
      items.push_back(say(level));
    return heading(phrase::levels_title) + report::list_html(items);
  }

  [[nodiscard]] std::string challenges() const {
    std::string rows;
    for (const ChallengeSummary& one : judgement_.challenges) {
      rows += fmt::format(
          "<tr><td>{}</td><td class=\"k\">{}<br>{}</td><td class=\"n\">{}</td>"
          "<td class=\"b\">{}</td></tr>\n",
          escape(one.title), to_rfc3339(one.from), to_rfc3339(one.until), one.expected,
          to_hex(one.digest));
    }
    const std::string as_of = phrase::as_of_text.format(language_, to_rfc3339(judgement_.as_of));
    return heading(phrase::challenges_title) +
           table({phrase::page_title, phrase::window_column, phrase::expected_column,
                  phrase::digest_column},
                 rows) +
           "<p class=\"lead\">" + as_of + "</p>\n";
  }

  const StocktakeResult& judgement_;
  const WorkingPaper& paper_;
  Language language_;
};

}  // namespace

std::string render_page(const StocktakeResult& judgement, Language language) {
  return render_page(judgement, WorkingPaper{}, language);
}

std::string render_page(const StocktakeResult& judgement, const WorkingPaper& paper,
                        Language language) {
  return PageWriter(judgement, paper, language).write();
}

}  // namespace daymark::stocktake
