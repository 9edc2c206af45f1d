// The utilisation of a GPU in each interval of its meter.
#pragma once

#include <span>

#include "daymark/usage/gpu_time.h"

namespace daymark::usage {

struct ActivityInterval {
  TimeRange time;
  Activity activity;

  friend bool operator==(const ActivityInterval&, const ActivityInterval&) = default;
};

/// Returns the interval that contains `time`, or null. `intervals` must be in order of time.
[[nodiscard]] const ActivityInterval* interval_at(std::span<const ActivityInterval> intervals,
                                                  UnixMillis time);

/// Returns the part of an interval's activity that belongs to a record in it, or no activity if
/// there is no such interval.
[[nodiscard]] Activity activity_during(std::span<const ActivityInterval> intervals,
                                       const TimeRange& record);

}  // namespace daymark::usage
