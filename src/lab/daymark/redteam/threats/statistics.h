// Proportions and medians with 95 % confidence intervals.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "daymark/base/units.h"

namespace daymark::threats {

/// The proportion `count` of `tries`, with its 95 % Wilson score interval (without continuity
/// correction). With no tries, the interval is [0, 1].
struct Share {
  std::uint64_t count = 0;
  std::uint64_t tries = 0;

  [[nodiscard]] double value() const;  ///< 0 if there are no tries
  [[nodiscard]] double low() const;
  [[nodiscard]] double high() const;

  friend bool operator==(const Share&, const Share&) = default;
};

/// A median time with a distribution-free 95 % confidence interval, which is the narrowest
/// symmetric pair of order statistics that has this coverage.
struct MedianTime {
  std::uint64_t observed = 0;   ///< attempts that ended during the run
  std::uint64_t never = 0;      ///< attempts that did not; they rank after all others
  std::optional<Millis> value;  ///< empty if half or more of the attempts did not end
  std::optional<Millis> low;    ///< empty with fewer than six attempts, or like `value`
  std::optional<Millis> high;   ///< empty with fewer than six attempts, or if beyond the run

  friend bool operator==(const MedianTime&, const MedianTime&) = default;
};

/// With an even number of attempts, the median is the lower of the two middle values, so that it is
/// an observed time.
[[nodiscard]] MedianTime median_of(std::vector<Millis> times, std::uint64_t never);

}  // namespace daymark::threats
