#include "daymark/usage/activity.h"

namespace daymark::usage {

const ActivityInterval* interval_at(std::span<const ActivityInterval> intervals, UnixMillis time) {
  const auto found = std::ranges::upper_bound(
      intervals, time, {}, [](const ActivityInterval& one) { return one.time.end; });
  return found != intervals.end() && found->time.start <= time ? &*found : nullptr;
}

Activity activity_during(std::span<const ActivityInterval> intervals, const TimeRange& record) {
  const ActivityInterval* const interval = interval_at(intervals, record.start);
  if (interval == nullptr) return {};
  return prorate(interval->activity, interval->time, record.within(interval->time));
}

}  // namespace daymark::usage
