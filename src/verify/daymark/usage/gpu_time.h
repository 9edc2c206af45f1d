// How the time of a GPU is divided (PROTOCOL §15). Every report and statement uses these terms.
#pragma once

#include <algorithm>
#include <cstdint>

#include "daymark/base/units.h"

namespace daymark::usage {

/// The time from `start` up to, but not including, `end`. It is empty unless `start` is earlier.
struct TimeRange {
  UnixMillis start;
  UnixMillis end;

  friend constexpr bool operator==(const TimeRange&, const TimeRange&) = default;

  [[nodiscard]] constexpr Millis length() const { return start < end ? end - start : Millis{}; }

  [[nodiscard]] constexpr bool empty() const { return end <= start; }

  [[nodiscard]] constexpr TimeRange within(const TimeRange& other) const {
    return {std::max(start, other.start), std::min(end, other.end)};
  }
};

/// The three parts of the time for which GPUs were in the fleet.
struct GpuTime {
  Millis allocated;  ///< A job held the GPU, whether it was busy or idle.
  Millis free;       ///< The GPU was metered, and no job held it.
  Millis unmetered;  ///< There is no signed record.

  friend constexpr bool operator==(const GpuTime&, const GpuTime&) = default;

  [[nodiscard]] constexpr Millis in_fleet() const { return allocated + free + unmetered; }

  constexpr void add(const GpuTime& more) {
    *this = {allocated + more.allocated, free + more.free, unmetered + more.unmetered};
  }
};

/// The utilisation that the driver reported during some GPU time.
struct Activity {
  Millis known;  ///< The time for which there is a utilisation.
  Millis busy;   ///< The integral of the utilisation, so that `busy / known` is its mean.
  Millis idle;   ///< The time in which the utilisation was zero.

  friend constexpr bool operator==(const Activity&, const Activity&) = default;

  constexpr void add(const Activity& more) {
    *this = {known + more.known, busy + more.busy, idle + more.idle};
  }

  /// From 0 to 1. It is meaningful only if `known` is not zero.
  [[nodiscard]] constexpr double mean() const {
    return known == Millis{} ? 0
                             : static_cast<double>(busy.value) / static_cast<double>(known.value);
  }
};

[[nodiscard]] constexpr double hours_in(Millis span) {
  return static_cast<double>(span.value) / static_cast<double>(hours(1).value);
}

/// The part of `amount` that falls into `part` if it is spread evenly over `whole`, which contains
/// `part`. The results for adjacent parts add up exactly. `whole` must be shorter than 49 days.
[[nodiscard]] constexpr std::uint64_t prorate(std::uint64_t amount, const TimeRange& whole,
                                              const TimeRange& part) {
  const auto length = static_cast<std::uint64_t>(whole.length().value);
  if (length == 0 || part.empty()) return 0;
  const auto until = [&](UnixMillis time) {
    const auto elapsed = static_cast<std::uint64_t>((time - whole.start).value);
    return (amount / length * elapsed) + (amount % length * elapsed / length);
  };
  return until(part.end) - until(part.start);
}

[[nodiscard]] constexpr Activity prorate(const Activity& activity, const TimeRange& whole,
                                         const TimeRange& part) {
  const auto share = [&](Millis amount) {
    return Millis{
        static_cast<std::int64_t>(prorate(static_cast<std::uint64_t>(amount.value), whole, part))};
  };
  const Millis known = share(activity.known);
  return {known, std::min(share(activity.busy), known), std::min(share(activity.idle), known)};
}

}  // namespace daymark::usage
