// Finds the rows of a recording whose time is far from all others.
#pragma once

#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

#include "daymark/base/input/input_summary.h"

namespace daymark::usage::internal {

/// A time that was cut off, or written before the clock was set, is still a valid time. It can be
/// in any row, so it is recognised only at the end, by its distance from the median.
/// Not thread-safe.
class StrayTimes {
 public:
  /// Takes a row that the summary counts as used.
  void add(std::int64_t millis, std::uint64_t line, std::string_view text);

  /// Counts the rows that are more than 366 days from the median as damaged, unless they are half
  /// of all rows. Returns true if it did.
  [[nodiscard]] bool skip_strays(InputSummary& summary);

  /// Requires that skip_strays() returned true.
  [[nodiscard]] bool is_stray(std::int64_t millis) const;

 private:
  struct Day {
    std::uint64_t rows = 0;
    std::vector<SkippedRow> examples;
  };

  [[nodiscard]] bool is_stray_day(std::int64_t day) const;

  std::map<std::int64_t, Day> days_;
  std::uint64_t rows_ = 0;
  std::int64_t median_day_ = 0;
};

}  // namespace daymark::usage::internal
