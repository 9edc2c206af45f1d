#include "daymark/agent/metering/meter.h"

#include <algorithm>
#include <memory>
#include <optional>

#include "daymark/usage/account/account.h"
#include "daymark/usage/errors.h"

namespace daymark::agent {

namespace {

/// The recording, when it began to play, and how much of it was handed out.
struct Replay {
  std::vector<usage::UsageInterval> intervals;
  std::size_t handed_out = 0;
  std::optional<UnixMillis> began;
  UnixMillis last_read;

  [[nodiscard]] UnixMillis at(Millis offset) const {
    return began.value_or(UnixMillis{}) + (offset - intervals.front().start);
  }

  [[nodiscard]] bool is_due(UnixMillis now) const {
    return handed_out < intervals.size() && at(intervals[handed_out].end) <= now;
  }

  /// Where all was handed out: the next time follows on the last, but no earlier than one length
  /// before now. What a stepped clock or a sleeping host left out stays out.
  void begin_anew(UnixMillis now) {
    if (handed_out < intervals.size()) return;
    const Millis length = intervals.back().end - intervals.front().start;
    began = std::max(at(intervals.back().end), now - length);
    handed_out = 0;
  }
};

governor::UsageRequest reading_of(const Replay& replay, const JobId& job) {
  const usage::UsageInterval& interval = replay.intervals[replay.handed_out];
  governor::UsageRequest out;
  out.start = replay.at(interval.start);
  out.end = replay.at(interval.end);
  out.use = interval.use;
  out.level = Level::host_signed;
  out.job = job;
  return out;
}

}  // namespace

Outcome<MeterReading> replay_meter(const ReplayMeterOptions& options, Clock& clock) {
  usage::AccountOptions how;
  how.peak_tera_ops = options.peak_tera_ops;
  DAYMARK_TRY(const usage::Account account, usage::account_file(options.telemetry_file, how));
  auto replay = std::make_shared<Replay>();
  for (const usage::UsageInterval& interval : account.intervals) {
    if (interval.gpu == options.gpu) replay->intervals.push_back(interval);
  }
  if (replay->intervals.empty()) {
    return refuse(errc::telemetry_empty, options.telemetry_file);
  }
  return MeterReading(
      [replay, &clock,
       options](const governor::Status& status) -> Outcome<std::vector<governor::UsageRequest>> {
        const UnixMillis now = clock.now();
        if (!replay->began) replay->began = now;
        // A clock that was set back takes the recording with it, or nothing would be due until
        // then.
        if (now < replay->last_read) replay->began = *replay->began + (now - replay->last_read);
        replay->last_read = now;
        std::vector<governor::UsageRequest> out;
        while (replay->is_due(now)) {
          out.push_back(reading_of(*replay, status.job));
          const usage::Activity& activity = replay->intervals[replay->handed_out].activity;
          const usage::TimeRange time{out.back().start, out.back().end};
          if (options.on_activity) options.on_activity({time, activity});
          ++replay->handed_out;
          if (options.again) replay->begin_anew(now);
        }
        return out;
      });
}

}  // namespace daymark::agent
