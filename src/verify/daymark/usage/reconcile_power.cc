#include "daymark/usage/reconcile_power.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/usage/accounting_errors.h"

namespace daymark::usage {

namespace {

constexpr std::int64_t minute = 60'000;

/// What is known of one minute.
struct PowerMinute {
  double gpu_joules = 0;
  double chip_seconds = 0;
  double watts = 0;  ///< the sum of the samples
  std::size_t samples = 0;
};

using Minutes = std::map<std::int64_t, PowerMinute>;

/// Spreads the record evenly over the minutes that it touches. Those of which the log says nothing
/// are left out.
void add_record(const ledger::UsageRecord& record, Minutes& out) {
  const auto span = static_cast<double>(record.end.value - record.start.value);
  auto at = out.lower_bound(record.start.value / minute);
  for (; at != out.end() && at->first * minute < record.end.value; ++at) {
    const std::int64_t begin = std::max(record.start.value, at->first * minute);
    const std::int64_t end = std::min(record.end.value, (at->first + 1) * minute);
    const double share = static_cast<double>(end - begin) / span;
    at->second.gpu_joules += share * static_cast<double>(record.use.joules.value);
    at->second.chip_seconds += static_cast<double>(end - begin) / 1000;
  }
}

/// The minutes of the log between the first record and the last.
Minutes shared_minutes(std::span<const ChipRecords> chips, std::span<const PowerSample> samples) {
  Minutes out;
  for (const PowerSample& sample : samples) {
    PowerMinute& at = out[sample.time.value / minute];
    at.watts += sample.watts;
    ++at.samples;
  }
  UnixMillis first{std::numeric_limits<std::int64_t>::max()};
  UnixMillis last;
  for (const ChipRecords& chip : chips) {
    if (chip.records.empty()) continue;
    first = std::min(first, chip.records.front().start);
    last = std::max(last, chip.records.back().end);
  }
  std::erase_if(out, [&](const auto& one) {
    return one.first * minute < first.value || (one.first + 1) * minute > last.value;
  });
  for (const ChipRecords& chip : chips) {
    for (const ledger::UsageRecord& record : chip.records)
      add_record(record, out);
  }
  return out;
}

std::string cause_of_power(const Comparison& one) {
  if (one.told < one.accepted.low) {
    return "GPUs cannot draw more power than their machine, so the power log is from another "
           "machine, uses another time zone, or covers only one of several power supplies";
  }
  if (one.counted == 0) return "nothing was metered, because the service was stopped";
  return "a GPU that is not metered here was in use, or the CPUs did most of the work";
}

/// The mean of minutes that follow one another in the log.
Comparison mean_of(Minutes::const_iterator begin, Minutes::const_iterator end, double chips) {
  PowerMinute sum;
  for (auto at = begin; at != end; ++at) {
    sum.gpu_joules += at->second.gpu_joules;
    sum.watts += at->second.watts / static_cast<double>(at->second.samples);
  }
  const auto count = static_cast<double>(std::distance(begin, end));
  const double seconds = count * 60;
  const Range range = machine_joules(sum.gpu_joules, chips * seconds);
  Comparison out{fmt::format("{} to {}", to_rfc3339({begin->first * minute}),
                             to_rfc3339({(std::prev(end)->first + 1) * minute})),
                 "power",
                 "W",
                 sum.gpu_joules / seconds,
                 sum.watts / count,
                 {range.low / seconds, range.high / seconds},
                 {}};
  if (!out.agrees()) out.cause = cause_of_power(out);
  return out;
}

/// Spans of minutes of which none fits, long enough to be no matter of two clocks.
Comparisons misfits(const Minutes& minutes, double chips) {
  constexpr std::int64_t least = 10;
  Comparisons out;
  const auto fits = [&](Minutes::const_iterator at) {
    return mean_of(at, std::next(at), chips).agrees();
  };
  for (auto begin = minutes.begin(); begin != minutes.end();) {
    auto end = begin;
    while (end != minutes.end() && !fits(end))
      ++end;
    const bool is_long = end != begin && std::prev(end)->first - begin->first + 1 >= least;
    if (is_long) out.push_back(mean_of(begin, end, chips));
    begin = end == begin ? std::next(begin) : end;
  }
  return out;
}

}  // namespace

Result<Comparisons> compare_power(std::span<const ChipRecords> chips,
                                  std::span<const PowerSample> samples) {
  const Minutes minutes = shared_minutes(chips, samples);
  if (minutes.empty()) return fail(errc::power_apart);
  const auto count = static_cast<double>(chips.size());
  Comparisons out{mean_of(minutes.begin(), minutes.end(), count)};
  std::ranges::move(misfits(minutes, count), std::back_inserter(out));
  return out;
}

}  // namespace daymark::usage
