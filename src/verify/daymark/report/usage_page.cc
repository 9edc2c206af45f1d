#include "daymark/report/usage_page.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/report/chart.h"
#include "daymark/usage/statement_columns.h"

namespace daymark::report {

namespace {

using usage::hours_of;
using usage::kilowatt_hours_of;
using usage::Statement;
using usage::StatementColumn;
using usage::StatementLine;

constexpr std::array<std::string_view, 3> usage_tags{"en", "zh-Hans", "zh-Hant"};

constexpr std::string_view usage_style = R"(<style>
:root{color-scheme:light dark;--ink:#22303c;--soft:#5c6770;--line:#dde3e8;--paper:#fbfcfd;
--card:#fff}
@media (prefers-color-scheme:dark){:root{--ink:#e3e9ed;--soft:#a3b0b9;--line:#3a4650;
--paper:#161c21;--card:#1f272e}}
*{box-sizing:border-box}body{margin:0;background:var(--paper);color:var(--ink);
font:16px/1.55 system-ui,"Noto Sans CJK SC",sans-serif}
main{max-width:1040px;margin:0 auto;padding:24px 20px 60px}h1{font-size:28px;margin:8px 0}
h2{font-size:21px;margin:36px 0 10px}.lead{color:var(--soft);max-width:75ch}
figure,.table{margin:14px 0;background:var(--card);border:1px solid var(--line);
border-radius:10px;padding:14px}.table{overflow-x:auto}
figcaption{color:var(--soft);font-size:14px;margin-top:10px}
.bar{display:grid;grid-template-columns:minmax(64px,max-content) 1fr 84px;gap:10px;
align-items:center;margin:5px 0;font-size:14px;font-variant-numeric:tabular-nums}
.bar b{font-weight:normal;overflow-wrap:anywhere}.bar span{display:flex;height:18px}
.bar i{display:block;min-width:1px}.bar u{text-decoration:none;text-align:right}
i{print-color-adjust:exact;background:#3d7ea6}i.c1{background:#2a9d8f}i.c2{background:#e9a13b}
i.c3{background:#d1495b}i.c4{background:#8d6cab}i.c5{background:#7d97a5}i.c6{background:#b5651d}
i.c7{background:#6f9a48}
figcaption i{display:inline-block;width:12px;height:12px;margin:0 5px 0 12px}
table{border-collapse:collapse;width:100%;font-size:14px;font-variant-numeric:tabular-nums}
th,td{text-align:left;padding:5px 10px;border-bottom:1px solid var(--line);white-space:nowrap}
th{color:var(--soft);font-weight:600}.n{text-align:right}tfoot td{font-weight:600;border:0}
li{margin:4px 0}
</style>)";

const Translated usage_title{"GPU usage report", "加速卡用量报告", "加速卡用量報告"};
const Translated by_month_title{"Hours by month", "各月小时数", "各月小時數"};
const Translated by_chip_title{"Hours by GPU", "各加速卡小时数", "各加速卡小時數"};
const Translated table_title{"Details", "明细", "明細"};
const Translated covered_title{"Signatures", "签名情况", "簽章情況"};
const Translated proven_text{"The GPUs' signatures cover every record.",
                             "加速卡的签名涵盖每条记录。", "加速卡的簽章涵蓋每筆記錄。"};
const Translated partial_text{
    "The GPUs' signatures cover every record in this report. Other records are not included.",
    "加速卡的签名涵盖本报告中的每条记录；其他记录未列入。",
    "加速卡的簽章涵蓋本報告中的每筆記錄；其他記錄未列入。"};
const Translated unproven_text{
    "Some records in this report are not covered by a signature. See below.",
    "并非所有内容都有签名：见下文。", "並非所有內容都有簽章：見下文。"};
const Translated covers_text{"{}: the signature covers {} of {} records",
                             "{}：签名涵盖 {} 条记录，共 {} 条",
                             "{}：簽章涵蓋 {} 筆記錄，共 {} 筆"};
const Translated doubtful_text{
    "{}: not proven: {} of {} records are available; a record is missing or was changed",
    "{}：未证明：保留 {} 条记录，共 {} 条，或有记录被更改",
    "{}：未證明：保留 {} 筆記錄，共 {} 筆，或有記錄被更改"};
const Translated no_job_text{"no job", "无作业", "無作業"};
const Translated not_known_text{"unknown", "未知", "未知"};
const Translated total_text{"total", "合计", "合計"};
const Translated refused_title{"Refused attempts to open a GPU", "被拒绝的加速卡访问",
                               "被拒絕的加速卡存取"};
const std::map<std::string_view, Translated> column_titles{
    {"month", {"Month", "月份", "月份"}},
    {"chip", {"GPU", "加速卡", "加速卡"}},
    {"job", {"Job", "作业", "作業"}},
    {"user", {"User", "用户", "使用者"}},
    {"account", {"Account", "账户", "帳戶"}},
    {"partition", {"Partition", "分区", "分割區"}},
    {"time", {"Time", "时间", "時間"}},
    {"program", {"Program", "程序", "程式"}},
    {"process", {"Process", "进程", "處理程序"}},
    {"device", {"Device", "设备", "裝置"}},
    {"times", {"Times", "次数", "次數"}},
    {"group", {"cgroup", "cgroup", "cgroup"}},
    {"hours", {"Hours", "小时", "小時"}},
    {"kwh", {"kWh", "千瓦时", "千瓦時"}},
    {"low", {"Tera-ops, low", "万亿次运算（下限）", "兆次運算（下限）"}},
    {"high", {"Tera-ops, high", "万亿次运算（上限）", "兆次運算（上限）"}}};

const Translated& judgement(const Statement& table) {
  if (table.is_proven()) return proven_text;
  const bool is_covered = std::ranges::all_of(table.chips, &usage::ChipCoverage::is_proven);
  return is_covered ? partial_text : unproven_text;
}

/// Hours of chips in one bar, by name.
using Bar = std::map<std::string, double>;

class UsageWriter {
 public:
  UsageWriter(const UsagePage& page, Language language)
      : page_(page), language_(static_cast<std::size_t>(language)) {
    for (const StatementLine& line : page.plot.lines)
      colours_.try_emplace(line.chip, 0);
    for (std::size_t next = 0; auto& [chip, colour] : colours_)
      colour = next++ % 8;
  }

  [[nodiscard]] std::string write() const {
    std::string out = fmt::format(
        "<!doctype html>\n<html lang=\"{}\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" "
        "content=\"width=device-width,initial-scale=1\"><title>{}</title>{}</head>\n<body><main>\n",
        usage_tags.at(language_), say(usage_title), usage_style);
    const Statement& table = page_.table;
    out += fmt::format("<h1>{}{}{}</h1>\n<p class=\"lead\">{:.1f} h, {:.1f} kWh. {}</p>\n",
                       say(usage_title), table.options.month.empty() ? "" : ": ",
                       escape(table.options.month), hours_of(table.total),
                       kilowatt_hours_of(table.total), say(judgement(table)));
    out += bars(by_month_title, &StatementLine::month) + bars(by_chip_title, &StatementLine::chip);
    return out + lines() + refusals() + coverage() + "</main></body></html>\n";
  }

 private:
  [[nodiscard]] const std::string& say(const Translated& text) const { return text.at(language_); }

  /// Empty for a single month: its bars are those by chip.
  [[nodiscard]] std::string bars(const Translated& title, std::string StatementLine::* by) const {
    std::map<std::string, Bar> all;
    for (const StatementLine& line : page_.plot.lines)
      all[line.*by][line.chip] += hours_of(line.use);
    if (all.size() < 2 && by == &StatementLine::month) return {};
    double most = 0;
    for (const auto& [name, bar] : all)
      most = std::max(most, length_of(bar));
    std::string out = fmt::format("<h2>{}</h2>\n<figure>", say(title));
    for (const auto& [name, bar] : all)
      out += bar_html(name, bar, most);
    return out + (by == &StatementLine::month ? legend() : "") + "</figure>\n";
  }

  [[nodiscard]] static double length_of(const Bar& bar) {
    double out = 0;
    for (const auto& [chip, hours] : bar)
      out += hours;
    return out;
  }

  [[nodiscard]] std::string bar_html(const std::string& name, const Bar& bar, double most) const {
    std::string out = fmt::format("<div class=\"bar\"><b>{}</b><span>", escape(name));
    for (const auto& [chip, hours] : bar) {
      out += fmt::format(R"(<i class="c{}" style="width:{:.2f}%" title="{}: {:.1f} h"></i>)",
                         colours_.at(chip), most > 0 ? hours / most * 100 : 0, escape(chip), hours);
    }
    return out + fmt::format("</span><u>{:.1f} h</u></div>\n", length_of(bar));
  }

  [[nodiscard]] std::string legend() const {
    if (colours_.size() < 2) return {};
    std::string out = "<figcaption>";
    for (const auto& [chip, colour] : colours_)
      out += fmt::format(R"(<i class="c{}"></i>{})", colour, escape(chip));
    return out + "</figcaption>";
  }

  [[nodiscard]] std::string lines() const {
    const std::vector<StatementColumn> columns = columns_asked(page_.table.options);
    std::string out =
        fmt::format("<h2>{}</h2>\n<div class=\"table\"><table><thead><tr>", say(table_title));
    for (const StatementColumn& column : columns)
      out += fmt::format("<th>{}</th>", say(column_titles.at(column.name)));
    for (const std::string_view figure : {"hours", "kwh", "low", "high"})
      out += fmt::format("<th class=\"n\">{}</th>", say(column_titles.at(figure)));
    out += "</tr></thead>\n<tbody>";
    for (const StatementLine& line : page_.table.lines) {
      out += "<tr>";
      for (const StatementColumn& column : columns)
        out += fmt::format("<td>{}</td>", named(line.*column.text));
      out += figures_html(line.use);
    }
    return out +
           fmt::format("</tbody>\n<tfoot><tr><td colspan=\"{}\">{}</td>{}</tfoot></table></div>\n",
                       columns.size(), say(total_text), figures_html(page_.table.total));
  }

  /// Without a label the page tells chip and time alone.
  [[nodiscard]] std::string refusals() const {
    const Statement& table = page_.table;
    if (table.refusals.empty()) return {};
    std::string out =
        fmt::format("<h2>{}</h2>\n<div class=\"table\"><table><thead><tr>", say(refused_title));
    for (const std::string_view name :
         {"time", "chip", "user", "program", "process", "device", "times", "group"})
      out += fmt::format("<th>{}</th>", say(column_titles.at(name)));
    out += "</tr></thead>\n<tbody>";
    for (const usage::StatementRefusal& one : table.refusals) {
      const usage::RefusedAttempt& what = one.what;
      out += fmt::format("<tr><td>{}</td><td>{}</td>", to_rfc3339(what.when), escape(one.chip));
      for (const std::string& text :
           {what.user, what.program, what.process == 0 ? "" : std::to_string(what.process),
            what.device, what.times == 0 ? "" : std::to_string(what.times), what.group})
        out += fmt::format("<td>{}</td>", escape(text));
      out += "</tr>\n";
    }
    return out + "</tbody></table></div>\n";
  }

  [[nodiscard]] std::string named(const std::string& text) const {
    if (text.empty()) return "<em>" + say(no_job_text) + "</em>";
    return text == usage::not_known ? "<em>" + say(not_known_text) + "</em>" : escape(text);
  }

  [[nodiscard]] static std::string figures_html(const ledger::Sums& use) {
    return fmt::format(R"(<td class="n">{:.2f}</td><td class="n">{:.3f}</td><td class="n">{}</td>)"
                       R"(<td class="n">{}</td></tr>)",
                       hours_of(use), kilowatt_hours_of(use), use.ops_low.value,
                       use.ops_high.value);
  }

  [[nodiscard]] std::string coverage() const {
    std::string out = fmt::format("<h2>{}</h2>\n<ul>", say(covered_title));
    for (const usage::ChipCoverage& chip : page_.table.chips) {
      out += "<li>" +
             fmt::format(fmt::runtime(say(chip.is_proven ? covers_text : doubtful_text)),
                         escape(chip.name), chip.kept, chip.counted) +
             "</li>\n";
    }
    return out + "</ul>\n";
  }

  const UsagePage& page_;
  std::size_t language_;
  std::map<std::string, std::size_t> colours_;  ///< of chips
};

}  // namespace

std::string render_usage_page(const UsagePage& page, Language language) {
  return UsageWriter(page, language).write();
}

}  // namespace daymark::report
