#include <map>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/inventory/census/count_labels_internal.h"

namespace daymark::census::internal {

const report::Translated& words_of(std::string_view figure) {
  static const std::map<std::string_view, report::Translated> words{
      {"exported", {"in the inventory lists", "清单所列", "清單所列"}},
      {"enrolled", {"enrolled", "已登记", "已登記"}},
      {"attested", {"attested recently", "近期已证明", "近期已證明"}},
      {"inside", {"inside their geofence", "在地理围栏内", "在地理圍欄內"}},
      {"outside", {"outside its geofence", "在地理围栏外", "在地理圍欄外"}},
      {"silent", {"silent", "失联", "失聯"}},
      {"missing", {"only in the lists", "仅见于清单", "僅見於清單"}},
      {"silent_before", {"silent, as in the last census", "失联，与上次相同", "失聯，與上次相同"}},
      {"missing_before",
       {"only in the lists, as before", "仅见于清单，与上次相同", "僅見於清單，與上次相同"}},
      {"explained",
       {"absent, with an order or record", "不在位，有指令或记录说明", "不在位，有指令或紀錄說明"}},
      {"shown", {"on a host, not enrolled", "主机可见，未登记", "主機可見，未登記"}},
      {"two_places", {"one key in two locations", "同一密钥见于两处", "同一金鑰見於兩處"}}};
  return words.at(figure);
}

bool is_shown(const CensusCount& figure) {
  const bool is_rare = !figure.honest && figure.name != "two_places";
  const bool has_no_fence = figure.name == "inside" && figure.of == 0;
  return !has_no_fence && (!is_rare || figure.count > 0);
}

std::string time_words(UnixMillis time) {
  return to_rfc3339({time.value / 1000 * 1000});
}

std::string failures_words(const ExpectedFailures& honest) {
  return fmt::format("{:.{}f} ({}–{})", honest.expected, honest.expected < 10 ? 1 : 0, honest.low,
                     honest.high);
}

std::string rate_words(const FailureRate& rate, Language language) {
  static const report::Translated words{"Assumed GPU failure rate is {:.1f} % a year",
                                        "假定加速卡的年故障率为 {:.1f} %",
                                        "假定加速卡的年故障率為 {:.1f} %"};
  constexpr double percent = 100;
  std::string out = fmt::format(fmt::runtime(words.at(static_cast<std::size_t>(language))),
                                rate.yearly() * percent);
  if (!rate.source.empty()) out += fmt::format(": {} ({})", rate.source, rate.date);
  return out;
}

std::string_view why_look(const CountedChip& chip) {
  if (chip.is_twice) return "two_places";
  switch (chip.standing) {
    case CensusStatus::silent:
    case CensusStatus::missing:
    case CensusStatus::silent_before:
    case CensusStatus::missing_before: return name_of(chip.standing);
    case CensusStatus::attested: return chip.fence == Fence::outside ? "outside" : "";
    case CensusStatus::shown:
    case CensusStatus::away: break;
  }
  return {};
}

}  // namespace daymark::census::internal
