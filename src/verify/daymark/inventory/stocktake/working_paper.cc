#include "daymark/inventory/stocktake/working_paper.h"

#include <algorithm>
#include <span>

#include <fmt/format.h>

#include "daymark/inventory/stocktake/result_messages.h"
#include "daymark/inventory/stocktake/totals.h"
#include "daymark/report/chart.h"
#include "daymark/report/story.h"

namespace daymark::stocktake::internal {

namespace {

using report::escape;
using report::Translated;

const Translated auditor_label{"Auditor", "审计方", "稽核方"};
const Translated audited_label{"Audited party", "被审计方", "受稽核方"};
const Translated date_label{"Date of the count", "盘点时间", "盤點時間"};

const Translated totals_title{"Totals by site and model", "按机房和型号汇总", "按機房和型號彙總"};
const Translated totals_note{
    "The counted total is the sum of proved and reported. It excludes GPUs that are not on the "
    "list.",
    "实盘数为已证明数与自报数之和，不含盘盈。", "實盤數為已證明數與自報數之和，不含盤盈。"};
const std::array<Translated, 8> totals_columns{{{"Site", "机房", "機房"},
                                                {"Model", "型号", "型號"},
                                                {"Expected", "账面数", "帳面數"},
                                                {"Counted", "实盘数", "實盤數"},
                                                {"Difference", "差异", "差異"},
                                                {"Proved", "已证明", "已證明"},
                                                {"Reported", "自报", "自報"},
                                                {"Not on the list", "盘盈", "盤盈"}}};
const Translated sum_label{"Total", "合计", "合計"};
const Translated unstated_label{"not stated", "未注明", "未註明"};

const Translated sample_title{"Sample to inspect by hand", "实地抽查样本", "實地抽查樣本"};
const Translated sample_text{
    "Inspect these {0} of the {1} counted GPUs, drawn at random, and compare the printed serial "
    "and model. If all of them match, then with {2} % confidence the number of counted GPUs that "
    "are absent is below {3} ({4} %, rounded up). If one does not match, this conclusion is not "
    "valid.",
    "请实地检查从 {1} 张实盘加速卡中随机抽取的这 {0} 张，核对印刷的序列号和型号。若全部相符，则有 "
    "{2} % "
    "的置信度认为实盘加速卡中不在位的少于 {3} 张（{4} "
    "%，向上取整）。若有一张不符，该结论即不成立。",
    "請實地檢查從 {1} 張實盤加速卡中隨機抽取的這 {0} 張，核對印刷的序號和型號。若全部相符，則有 "
    "{2} % "
    "的信賴水準認為實盤加速卡中不在位的少於 {3} 張（{4} "
    "%，無條件進位）。若有一張不符，該結論即不成立。"};
const Translated full_count_text{
    "Inspect all {0} counted GPUs, and compare the printed serial and model. They are too few for "
    "a sample with {2} % confidence.",
    "请实地检查全部 {0} 张实盘加速卡，核对印刷的序列号和型号。其数量太少，无法以 {2} % "
    "的置信度抽样。",
    "請實地檢查全部 {0} 張實盤加速卡，核對印刷的序號和型號。其數量太少，無法以 {2} % "
    "的信賴水準抽樣。"};
const std::array<Translated, 5> sample_columns{{{"Serial", "序列号", "序號"},
                                                {"Model", "型号", "型號"},
                                                {"Site and host", "机房和主机", "機房和主機"},
                                                {"Matches", "相符", "相符"},
                                                {"Remarks", "备注", "備註"}}};

const Translated signatures_title{"Signatures", "签字", "簽名"};
const Translated signature_label{"Name, date and signature", "姓名、日期及签字",
                                 "姓名、日期及簽名"};

const std::string& paper_text(const Translated& text, Language language) {
  return text.at(static_cast<std::size_t>(language));
}

/// The columns from `numbers_from` onwards contain numbers and are aligned to the right.
std::string paper_table(std::span<const Translated> columns, std::size_t numbers_from,
                        const std::string& rows, Language language) {
  std::string head;
  for (std::size_t i = 0; i < columns.size(); ++i) {
    head += fmt::format("<th{}>{}</th>", i < numbers_from ? "" : " class=\"n\"",
                        paper_text(columns[i], language));
  }
  return "<div class=\"table\"><table><thead><tr>" + head + "</tr></thead>\n<tbody>" + rows +
         "</tbody></table></div>\n";
}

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
  const auto row = [&](const Translated& label, const std::string& value) {
    return fmt::format("<dt>{}</dt><dd{}>{}</dd>", paper_text(label, language),
                       value.empty() ? " class=\"blank\"" : "", escape(value));
  };
  std::string window;
  if (!judgement.challenges.empty()) {
    const auto& all = judgement.challenges;
    window = evidence::minute_in_words(std::ranges::min(all, {}, &ChallengeSummary::from).from) +
             " – " +
             evidence::minute_in_words(std::ranges::max(all, {}, &ChallengeSummary::until).until);
  }
  return "<dl>" + row(auditor_label, paper.auditor) + row(audited_label, paper.audited) +
         row(date_label, window) + "</dl>\n";
}

std::string totals_html(const StocktakeResult& judgement, Language language) {
  const auto name = [&](const std::string& text) {
    return text.empty() ? paper_text(unstated_label, language) : escape(text);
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
                      paper_text(sum_label, language), total_cells(sum));
  std::string caveats;
  for (const std::string& caveat : caveats_of(judgement, language))
    caveats += "<p><b>" + escape(caveat) + "</b></p>\n";
  return fmt::format(
      "<h2>{}</h2>\n{}<p class=\"lead\">{}</p>\n{}", paper_text(totals_title, language),
      paper_table(totals_columns, 2, rows, language), paper_text(totals_note, language), caveats);
}

std::string sample_html(const StocktakeResult& judgement, const SamplePlan& plan,
                        Language language) {
  const Sample sample = draw_sample(judgement, plan);
  if (sample.drawn.empty()) return {};
  std::string rows;
  for (const GpuResult* const one : sample.drawn) {
    const std::string chassis = one->chassis.empty() ? "" : " (" + one->chassis + ")";
    rows +=
        fmt::format("<tr><td>{}</td><td>{}</td><td>{}</td><td>☐</td><td class=\"m\"></td></tr>\n",
                    escape(one->serial.empty() ? one->uuid : one->serial), escape(one->model),
                    escape(place_words(one->hall, one->host) + chassis));
  }
  const Translated& form = sample.drawn.size() == sample.population ? full_count_text : sample_text;
  const std::string text =
      fmt::format(fmt::runtime(paper_text(form, language)), sample.drawn.size(), sample.population,
                  plan.confidence, tolerated_count(sample.population, plan), plan.tolerance);
  return fmt::format("<h2>{}</h2>\n<p class=\"lead\">{}</p>\n{}",
                     paper_text(sample_title, language), text,
                     paper_table(sample_columns, sample_columns.size(), rows, language));
}

std::string signatures_html(const WorkingPaper& paper, Language language) {
  const auto box = [&](const Translated& role, const std::string& name) {
    return fmt::format("<div><b>{}</b> {}<p>{}</p></div>", paper_text(role, language), escape(name),
                       paper_text(signature_label, language));
  };
  return fmt::format("<h2>{}</h2>\n<div class=\"signatures\">{}{}</div>\n",
                     paper_text(signatures_title, language), box(auditor_label, paper.auditor),
                     box(audited_label, paper.audited));
}

}  // namespace daymark::stocktake::internal
