#include "daymark/usage/reconcile/reconcile_power.h"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/reconcile/accounting_phrases_internal.h"
#include "daymark/usage/statement_month.h"

namespace daymark::usage {

namespace {

constexpr std::int64_t minute = 60'000;

/// A mismatch that is shorter than this can be due to the difference between two clocks.
constexpr std::int64_t misfit_minutes_least = 10;

/// What is known of one minute.
struct PowerMinute {
  double gpu_joules = 0;
  double chip_seconds = 0;
  double watts = 0;  ///< The sum of the samples.
  std::size_t samples = 0;
};

using Minutes = std::map<std::int64_t, PowerMinute>;

/// The minutes since 1970 in which the log has a sample, in order.
std::vector<std::int64_t> logged_minutes(std::span<const PowerSample> samples) {
  std::vector<std::int64_t> out;
  for (const PowerSample& sample : samples) {
    if (out.empty() || out.back() != sample.time.value / minute) {
      out.push_back(sample.time.value / minute);
    }
  }
  std::ranges::sort(out);
  out.erase(std::ranges::unique(out).begin(), out.end());
  return out;
}

/// The minutes that one sample stands for: the median interval of the log, up to an hour. A single
/// interval may be a gap, so it does not count.
std::int64_t minutes_per_sample(std::span<const std::int64_t> logged) {
  constexpr std::int64_t most = 60;
  std::vector<std::int64_t> intervals;
  for (std::size_t i = 1; i < logged.size(); ++i)
    intervals.push_back(logged[i] - logged[i - 1]);
  if (intervals.size() < 2) return 1;
  std::ranges::sort(intervals);
  return std::min(intervals[(intervals.size() - 1) / 2], most);
}

/// Periods that do not overlap, as a map from start to end in milliseconds since 1970.
using RecordedPeriods = std::map<std::int64_t, std::int64_t>;

RecordedPeriods recorded_periods(std::span<const ChipRecords> chips,
                                 const std::optional<Month>& month) {
  std::vector<std::pair<UnixMillis, UnixMillis>> all;
  for (const ChipRecords& chip : chips) {
    for (const ledger::UsageRecord& record : chip.records) {
      if (month && !month->holds(record.start)) continue;
      if (all.empty() || all.back().second != record.start)
        all.emplace_back(record.start, record.end);
      all.back().second = record.end;
    }
  }
  std::ranges::sort(all);
  RecordedPeriods out;
  for (const auto& [start, end] : all) {
    if (out.empty() || out.rbegin()->second < start.value) out.emplace(start.value, end.value);
    out.rbegin()->second = std::max(out.rbegin()->second, end.value);
  }
  return out;
}

/// All are rounded to minutes.
struct PowerCoverage {
  std::int64_t recorded = 0;
  std::int64_t covered = 0;
  std::int64_t within_log = 0;  ///< The recorded time between the log's first and last sample.
};

PowerCoverage power_coverage(const RecordedPeriods& periods, std::span<const PowerSample> samples) {
  const std::vector<std::int64_t> logged = logged_minutes(samples);
  const std::int64_t step = minutes_per_sample(logged);
  std::int64_t recorded = 0;
  std::int64_t covered = 0;
  std::int64_t within_log = 0;
  for (const auto& [start, end] : periods) {
    recorded += end - start;
    within_log += std::max<std::int64_t>(0, std::min(end, (logged.back() + step) * minute) -
                                                std::max(start, logged.front() * minute));
    std::int64_t reached = start;
    auto at = std::ranges::upper_bound(logged, start / minute - step);
    for (; at != logged.end() && *at * minute < end; ++at) {
      const std::int64_t until = std::min((*at + step) * minute, end);
      covered += until - std::max(*at * minute, reached);
      reached = until;
    }
  }
  const auto rounded = [](std::int64_t millis) { return (millis + minute / 2) / minute; };
  return {rounded(recorded), rounded(covered), rounded(within_log)};
}

/// Spreads the record evenly over the minutes that it overlaps. Minutes that the log does not cover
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

/// Returns the long periods in which the log and the records disagree in every minute. More than
/// one missing sample ends a period.
Comparisons power_mismatches(const Minutes& minutes, double chips, std::int64_t step) {
  Comparisons out;
  const auto fits = [&](Minutes::const_iterator at) {
    return mean_of(at, std::next(at), chips).agrees();
  };
  for (auto begin = minutes.begin(); begin != minutes.end();) {
    auto end = begin;
    while (end != minutes.end() && !fits(end) &&
           (end == begin || end->first - std::prev(end)->first <= 2 * step)) {
      ++end;
    }
    const bool is_long =
        end != begin && std::prev(end)->first - begin->first + 1 >= misfit_minutes_least;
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
  const std::int64_t step = minutes_per_sample(logged_minutes(samples));
  std::ranges::move(power_mismatches(minutes, count, step), std::back_inserter(out));
  return out;
}

Result<Comparisons> compare_power_log(std::span<const ChipRecords> chips, PowerLog& log,
                                      const std::string& month) {
  DAYMARK_TRY(Comparisons out, compare_power(chips, log.samples));
  const auto [recorded, covered, within_log] =
      power_coverage(recorded_periods(chips, month_named(month)), log.samples);
  if (recorded <= 0) {
    log.input.add_note({"empty_month", accounting_phrase::empty_month.format_all(month), true});
    return out;
  }
  const std::int64_t percent = covered * 100 / recorded;
  // A log of one day is a valid sample of a longer period, so only its own gaps count against it.
  const std::int64_t needed = log.input.rows_skipped(SkipReason::unused) > 0 ? 90 : 50;
  const bool is_low = covered * 100 < needed * within_log || (!month.empty() && covered == 0);
  const Phrase& text =
      is_low ? accounting_phrase::power_coverage_low : accounting_phrase::power_coverage;
  log.input.add_note({"coverage", text.format_all(covered, recorded, percent), is_low});
  if (is_low && covered < misfit_minutes_least && out.size() == 1 && !out[0].agrees()) {
    out[0].is_conclusive = false;
    out[0].cause = "the log covers less than ten minutes of this period";
  }
  return out;
}

}  // namespace daymark::usage
