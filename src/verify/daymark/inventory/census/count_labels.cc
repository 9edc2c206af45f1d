#include <map>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/inventory/census/count_labels_internal.h"
#include "daymark/inventory/census/phrases_internal.h"

namespace daymark::census::internal {

const report::Translated& words_of(std::string_view figure) {
  static const std::map<std::string_view, report::Translated> words{
      {"exported", phrase::in_inventory_lists},
      {"enrolled", phrase::enrolled},
      {"attested", phrase::attested_recently},
      {"inside", phrase::inside_geofence},
      {"outside", phrase::outside_geofence},
      {"silent", phrase::silent},
      {"missing", phrase::only_in_lists},
      {"silent_before", phrase::silent_before},
      {"missing_before", phrase::only_in_lists_before},
      {"explained", phrase::absence_explained},
      {"shown", phrase::on_host_not_enrolled},
      {"two_places", phrase::key_in_two_locations}};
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
  constexpr double percent = 100;
  std::string out = phrase::failure_rate.format(language, rate.yearly() * percent);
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
