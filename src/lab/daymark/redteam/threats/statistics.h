// What a few tries say about many: shares and medians with 95 % intervals.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "daymark/base/units.h"

namespace daymark::threats {

/// `count` of `tries`, with the interval by Wilson's score (without continuity correction), in
/// which the true share lies in 95 of 100 such series. No tries: the interval is everything.
struct Share {
  std::uint64_t count = 0;
  std::uint64_t tries = 0;

  [[nodiscard]] double value() const;  ///< 0 without tries
  [[nodiscard]] double low() const;
  [[nodiscard]] double high() const;

  friend bool operator==(const Share&, const Share&) = default;
};

/// A median time, with the narrowest symmetric pair of observations between which the true median
/// lies in at least 95 of 100 such series, whatever the distribution.
struct MedianTime {
  std::uint64_t observed = 0;   ///< tries that ended within the run
  std::uint64_t never = 0;      ///< tries that had not ended with it: later than all others
  std::optional<Millis> value;  ///< none: half of the tries or more had not ended
  std::optional<Millis> low;    ///< none: fewer than six tries, or as `value`
  std::optional<Millis> high;   ///< none: fewer than six tries, or later than the run

  friend bool operator==(const MedianTime&, const MedianTime&) = default;
};

/// With an even number of tries the median is the lower of the two in the middle, so that it was
/// observed.
[[nodiscard]] MedianTime median_of(std::vector<Millis> times, std::uint64_t never);

}  // namespace daymark::threats
