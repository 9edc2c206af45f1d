// Renders a census as a self-contained HTML page.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/inventory/census/census_print.h"
#include "daymark/inventory/census/count_labels_internal.h"
#include "daymark/inventory/census/summary_internal.h"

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

const Translated page_title{"Fleet census", "机群普查", "機群普查"};
const Translated as_of_words{"As of {}.", "截至 {}。", "截至 {}。"};
const Translated since_last_words{"Changes are counted since the census of {}.",
                                  "自 {} 的普查起计。", "自 {} 的普查起計。"};
const Translated since_start_words{
    "No earlier census was saved, so each GPU is counted since its enrolment.",
    "没有保存更早的普查，因此自各加速卡登记之日起计。",
    "沒有儲存更早的普查，因此自各加速卡登記之日起計。"};
const Translated verdict_normal{"Nothing here exceeds what normal hardware failures would explain.",
                                "各项数量均未超出正常硬件故障的预期范围。",
                                "各項數量均未超出正常硬體故障的預期範圍。"};
const Translated look_words{
    "Some counts exceed what normal hardware failures would explain. See below.",
    "部分数量超出正常硬件故障的预期范围，详见下文。",
    "部分數量超出正常硬體故障的預期範圍，詳見下文。"};
const Translated count_head{"Count", "数量", "數量"};
const Translated of_head{"Of", "总数", "總數"};
const Translated honest_head{"Expected failures", "预期故障数", "預期故障數"};
const Translated hosts_title{"Hosts on which every GPU is silent", "整机失联", "整機失聯"};
const Translated host_words{
    "{}: all {} GPUs are silent. This points to one common cause, not to separate failures.",
    "{}：全部 {} 张加速卡失联。这指向同一个原因，而非各卡分别故障。",
    "{}：全部 {} 張加速卡失聯。這指向同一個原因，而非各卡分別故障。"};
const Translated chips_title{"GPUs to investigate", "待核查的加速卡", "待核查的加速卡"};
const Translated rest_words{"{} more are listed in the CSV file.", "其余 {} 个见 CSV。",
                            "其餘 {} 個見 CSV。"};
const Translated accuses_nobody{
    "Silence is not evidence of wrongdoing. This census cannot distinguish between a failed GPU, a "
    "host that is switched off and a GPU that was removed.",
    "失联不能证明任何人有过错：本普查无法区分加速卡故障、主机关机和加速卡被移走。",
    "失聯不能證明任何人有過錯：本普查無法區分加速卡故障、主機關機和加速卡被移走。"};
const std::array<Translated, 6> chip_heads{{{"State", "状态", "狀態"},
                                            {"Serial number", "序列号", "序號"},
                                            {"Model", "型号", "型號"},
                                            {"Location", "位置", "位置"},
                                            {"Last attested", "最近证明", "最近證明"},
                                            {"Recorded reason", "记录的原因", "記錄的原因"}}};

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
    for (const CensusCount& figure : census_.figures)
      if (internal::is_shown(figure)) out += figure_row(figure);
    return out + "</tbody></table></div>\n";
  }

  [[nodiscard]] std::string figure_row(const CensusCount& figure) const {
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
