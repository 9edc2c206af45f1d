#include <algorithm>
#include <cstdlib>

#include "daymark/base/text.h"
#include "daymark/usage/telemetry/telemetry.h"
#include "daymark/usage/telemetry/telemetry_source_internal.h"

namespace daymark::usage::internal {

namespace {

/// The limit bounds the memory for a file of arbitrary times.
std::int64_t bounded_day_of(std::int64_t millis) {
  constexpr std::int64_t day_max = 100'000;
  return std::clamp(millis / days(1).value, -day_max, day_max);
}

}  // namespace

void StrayTimes::add(std::int64_t millis, std::uint64_t line, std::string_view text) {
  constexpr std::size_t text_max = 200;
  constexpr std::size_t detailed_days_max = 1000;
  ++rows_;
  Day& day = days_[bounded_day_of(millis)];
  if (day.rows++ < (days_.size() <= detailed_days_max ? SkippedRows::examples_max : 1))
    day.examples.push_back({"", line, std::string(utf8_prefix(text, text_max))});
}

bool StrayTimes::is_stray_day(std::int64_t day) const {
  return std::abs(day - median_day_) > telemetry_span_max.value / days(1).value;
}

bool StrayTimes::is_stray(std::int64_t millis) const {
  return is_stray_day(bounded_day_of(millis));
}

bool StrayTimes::skip_strays(InputSummary& summary) {
  std::uint64_t earlier = 0;
  for (const auto& [number, day] : days_) {
    if (2 * earlier < rows_) median_day_ = number;
    earlier += day.rows;
  }
  std::uint64_t strays = 0;
  for (const auto& [number, day] : days_)
    strays += is_stray_day(number) ? day.rows : 0;
  if (strays == 0 || 2 * strays >= rows_) return false;
  summary.rows_used -= strays;
  for (const auto& [number, day] : days_) {
    for (std::size_t i = 0; i < day.rows && is_stray_day(number); ++i) {
      const SkippedRow& row = day.examples[std::min(i, day.examples.size() - 1)];
      summary.skip(SkipReason::damaged, {row.line}, row.text);
    }
  }
  return true;
}

}  // namespace daymark::usage::internal
