// A census as one page without any outside reference.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/census/census_print.h"
#include "daymark/census/figure_words_internal.h"
#include "daymark/census/summary_internal.h"

namespace daymark::census {

namespace {

using report::escape;
using report::Translated;

constexpr std::size_t page_rows_max = 1000;
constexpr std::array<std::string_view, 3> page_tags{"en", "zh-Hans", "zh-Hant"};

constexpr std::string_view page_style = R"(<style>
:root{color-scheme:light dark;--ink:#22303c;--soft:#5c6770;--line:#dde3e8;--paper:#fbfcfd;
--card:#fff;--look:#a03344;--there:#2a9d8f;--away:#e9a13b}
@media (prefers-color-scheme:dark){:root{--ink:#e3e9ed;--soft:#a3b0b9;--line:#3a4650;
--paper:#161c21;--card:#1f272e;--look:#f08a98}}
*{box-sizing:border-box}body{margin:0;background:var(--paper);color:var(--ink);
font:16px/1.55 system-ui,"Noto Sans CJK SC",sans-serif}
main{max-width:1040px;margin:0 auto;padding:24px 20px 60px}h1{font-size:28px;margin:8px 0}
h2{font-size:21px;margin:36px 0 10px}.lead,.note{color:var(--soft);max-width:75ch}
.table{margin:14px 0;background:var(--card);border:1px solid var(--line);border-radius:10px;
padding:14px;overflow-x:auto}
table{border-collapse:collapse;width:100%;font-size:14px;font-variant-numeric:tabular-nums}
th,td{text-align:left;padding:5px 10px;border-bottom:1px solid var(--line);vertical-align:top}
th{color:var(--soft);font-weight:600}th,td{white-space:nowrap}.n{text-align:right}
td:last-child{white-space:normal;overflow-wrap:anywhere}
tr.look td{color:var(--look);font-weight:600}
.bar{display:flex;height:10px;width:220px;background:var(--line);border-radius:5px;
overflow:hidden;margin-top:6px}.bar i{background:var(--there);print-color-adjust:exact}
tr.look .bar i{background:var(--look)}
</style>)";

const Translated page_title{"Census of the fleet", "机群普查", "機群普查"};
const Translated as_of_words{"As of {}.", "截至 {}。", "截至 {}。"};
const Translated since_last_words{"Counted since the census of {}.", "自 {} 的普查起计。",
                                  "自 {} 的普查起計。"};
const Translated since_start_words{"Counted since each was enrolled: no earlier census is kept.",
                                   "自各自登记起计：没有保存更早的普查。",
                                   "自各自登記起計：沒有保存更早的普查。"};
const Translated verdict_normal{"Nothing here is more than what fails by itself.",
                                "此处没有超出自然故障的情况。", "此處沒有超出自然故障的情況。"};
const Translated look_words{"Something here is more than what fails by itself: see below.",
                            "此处有超出自然故障的情况：见下文。",
                            "此處有超出自然故障的情況：見下文。"};
const Translated count_head{"Count", "数量", "數量"};
const Translated of_head{"Of", "总数", "總數"};
const Translated honest_head{"Fail by themselves", "自然故障", "自然故障"};
const Translated hosts_title{"Silent as a whole", "整机无声", "整機無聲"};
const Translated host_words{"{}: all {}. That is one cause, and not their failing.",
                            "{}：全部 {} 个。这是同一个原因，而非各自故障。",
                            "{}：全部 {} 個。這是同一個原因，而非各自故障。"};
const Translated chips_title{"To look at", "需要查看", "需要查看"};
const Translated rest_words{"{} more are in the CSV.", "其余 {} 个见 CSV。", "其餘 {} 個見 CSV。"};
const Translated accuses_nobody{
    "Silence proves nothing against anybody: a chip that failed, a host that is off and a chip "
    "that was taken away look alike from here.",
    "无声不能证明任何人有过错：故障的芯片、关闭的主机和被取走的芯片在此看来相同。",
    "無聲不能證明任何人有過錯：故障的晶片、關閉的主機和被取走的晶片在此看來相同。"};
const std::array<Translated, 6> chip_heads{{{"Standing", "状态", "狀態"},
                                            {"Serial number", "序列号", "序號"},
                                            {"Model", "型号", "型號"},
                                            {"Place", "位置", "位置"},
                                            {"Last heard", "最近证明", "最近證明"},
                                            {"On record", "记录", "紀錄"}}};

class CensusPage {
 public:
  CensusPage(const Census& census, Language language)
      : census_(census), language_(static_cast<std::size_t>(language)) {}

  [[nodiscard]] std::string write() const {
    std::string out = fmt::format(
        "<!doctype html>\n<html lang=\"{}\"><head><meta charset=\"utf-8\"><meta name=\"viewport\" "
        "content=\"width=device-width,initial-scale=1\"><title>{}</title>{}</head>\n<body><main>\n",
        page_tags.at(language_), say(page_title), page_style);
    out += fmt::format("<h1>{}</h1>\n<p><b>{}</b></p>\n<p class=\"lead\">{} {} {}</p>\n",
                       say(page_title),
                       escape(internal::summary_of(census_, static_cast<Language>(language_))),
                       with(as_of_words, internal::time_words(census_.at)),
                       census_.since ? with(since_last_words, internal::time_words(*census_.since))
                                     : say(since_start_words),
                       say(census_.is_normal() ? verdict_normal : look_words));
    return out + figures() + hosts() + chips() +
           fmt::format("<p class=\"note\">{}</p>\n<p class=\"note\">{}</p>\n",
                       escape(internal::rate_words(census_.rate, static_cast<Language>(language_))),
                       say(accuses_nobody)) +
           "</main></body></html>\n";
  }

 private:
  [[nodiscard]] const std::string& say(const Translated& text) const { return text.at(language_); }

  template <class... Values>
  [[nodiscard]] std::string with(const Translated& text, const Values&... values) const {
    return fmt::format(fmt::runtime(say(text)), values...);
  }

  [[nodiscard]] std::string figures() const {
    std::string out =
        fmt::format(R"(<div class="table"><table><thead><tr><th></th><th class="n">{}</th>)"
                    R"(<th class="n">{}</th><th></th><th>{}</th></tr></thead>)"
                    "\n<tbody>",
                    say(count_head), say(of_head), say(honest_head));
    for (const Figure& figure : census_.figures)
      if (internal::is_shown(figure)) out += figure_row(figure);
    return out + "</tbody></table></div>\n";
  }

  [[nodiscard]] std::string figure_row(const Figure& figure) const {
    constexpr double whole = 100;
    const double share =
        figure.of == 0 ? 0
                       : static_cast<double>(figure.count) / static_cast<double>(figure.of) * whole;
    return fmt::format(
        R"(<tr{}><td>{}</td><td class="n">{}</td><td class="n">{}</td>)"
        R"(<td><span class="bar"><i style="width:{:.2f}%"></i></span></td><td>{}</td></tr>)"
        "\n",
        figure.is_normal ? "" : R"( class="look")", say(internal::words_of(figure.name)),
        figure.count, figure.of, std::min(share, whole),
        figure.honest ? internal::failures_words(*figure.honest) : "");
  }

  [[nodiscard]] std::string hosts() const {
    if (census_.silent_hosts.empty()) return {};
    std::string out = fmt::format("<h2>{}</h2>\n<ul>", say(hosts_title));
    for (const SilentHost& host : census_.silent_hosts)
      out += "<li>" + with(host_words, escape(host.name), host.count) + "</li>\n";
    return out + "</ul>\n";
  }

  [[nodiscard]] std::string chips() const {
    std::string rows;
    std::size_t count = 0;
    for (const CountedChip& chip : census_.chips)
      if (!internal::why_look(chip).empty() && ++count <= page_rows_max) rows += chip_row(chip);
    if (count == 0) return {};
    std::string out =
        fmt::format("<h2>{}</h2>\n<div class=\"table\"><table><thead><tr>", say(chips_title));
    for (const Translated& head : chip_heads)
      out += "<th>" + say(head) + "</th>";
    out += "</tr></thead>\n<tbody>" + rows + "</tbody></table>";
    if (count > page_rows_max)
      out += "<p class=\"note\">" + with(rest_words, count - page_rows_max) + "</p>";
    return out + "</div>\n";
  }

  [[nodiscard]] std::string chip_row(const CountedChip& chip) const {
    const Facts& facts = chip.facts;
    std::string place;
    for (const Fact fact : {Fact::site, Fact::rack, Fact::host})
      if (!facts[fact].empty()) place += (place.empty() ? "" : ", ") + facts[fact];
    const std::string& standing = say(internal::words_of(internal::why_look(chip)));
    const std::string cause = chip.cause.empty() || chip.from.empty()
                                  ? chip.cause + chip.from
                                  : chip.cause + "; " + chip.from;
    return fmt::format(
        "<tr><td>{}</td><td>{}</td><td>{}</td><td>{}</td><td>{}</td><td>{}</td></tr>\n", standing,
        escape(facts[Fact::serial].empty() ? facts[Fact::uuid] : facts[Fact::serial]),
        escape(facts[Fact::model]), escape(place),
        chip.heard ? internal::time_words(*chip.heard) : "", escape(cause));
  }

  const Census& census_;
  std::size_t language_;
};

}  // namespace

std::string to_page(const Census& census, Language language) {
  return CensusPage(census, language).write();
}

}  // namespace daymark::census
