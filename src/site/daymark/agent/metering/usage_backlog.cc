#include "daymark/agent/metering/usage_backlog.h"

#include "daymark/base/error_table.h"
#include "daymark/governor/errors.h"

namespace daymark::agent {

namespace {

constexpr std::size_t backlog_max = 100'000;  // ten weeks of one reading a minute
constexpr std::size_t drained_max = 1'000;

/// Whether the governor refuses the reading for what it says.
bool is_final(Errc code) {
  return code == errc::gov_usage_order || code == errc::gov_usage_ahead ||
         entry_of(code).name.starts_with("ledger_");
}

}  // namespace

void UsageBacklog::add(const std::vector<governor::UsageRequest>& readings,
                       const governor::ClockReading& clock) {
  if (readings.empty()) return;
  if (clock.fresh) {
    const UnixMillis end = readings.back().end;
    const auto is_ahead = [&](Millis shift) {
      return end + shift > clock.latest + governor::usage_ahead_max;
    };
    const bool lags = end + shift_ + governor::usage_ahead_max < clock.earliest;
    if (is_ahead(shift_) || (lags && shift_.value < 0)) {
      shift_ = is_ahead({}) ? clock.earliest - end : Millis{};
    }
    // Old readings are normal after a pause. Those that the ledger has passed already are not.
    if (lags && was_behind_) shift_ = clock.earliest - end;
    was_behind_ = false;
  }
  for (governor::UsageRequest reading : readings) {
    reading.start = reading.start + shift_;
    reading.end = reading.end + shift_;
    if (waiting_.size() == backlog_max) waiting_.pop_front();
    waiting_.push_back(reading);
  }
}

Outcome<void> UsageBacklog::drain(const Count& count, const std::stop_token& stop) {
  Outcome<void> out;
  for (std::size_t i = 0; i < drained_max && !waiting_.empty() && !stop.stop_requested(); ++i) {
    if (Outcome<void> counted = count(waiting_.front()); !counted) {
      const Errc code = counted.error().error.code;
      if (!is_final(code)) return counted;
      was_behind_ = code == errc::gov_usage_order;
      out = std::move(counted);
    }
    waiting_.pop_front();
  }
  return out;
}

}  // namespace daymark::agent
