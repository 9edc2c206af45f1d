#include "daymark/usage/billing/summary_builder.h"

#include <cstdlib>
#include <map>

#include "daymark/usage/opening_record.h"
#include "daymark/usage/refused_attempt.h"

namespace daymark::billing {

namespace {

struct JobUse {
  JobId job;
  Use use;
};

/// One interval of the meter. Its records follow one another, but its jobs ran at the same time.
struct MeterInterval {
  TimeRange time;
  std::vector<JobUse> jobs;
  const usage::ActivityInterval* activity = nullptr;

  void add(const JobId& job, const Use& use) {
    const auto known = std::ranges::find(jobs, job, &JobUse::job);
    (known == jobs.end() ? jobs.emplace_back(JobUse{job, {}}) : *known).use.add(use);
  }
};

/// The record of a refused attempt or an opened gate takes one millisecond from the next record.
/// This function gives that millisecond back.
std::vector<MeterInterval> meter_intervals_of(const SummaryInput& input) {
  constexpr Millis record_length_max = days(31);
  std::vector<MeterInterval> out;
  TimeRange marks;
  for (const ledger::UsageRecord& record : input.records) {
    TimeRange time{marks.end == record.start ? marks.start : record.start, record.end};
    if (usage::is_refusal(record) || usage::is_opening(record)) {
      marks = time;
      continue;
    }
    const bool follows = out.empty() || out.back().time.end <= time.start;
    if (!follows || time.empty() || time.length() > record_length_max) continue;
    const usage::ActivityInterval* const activity = usage::interval_at(input.activity, time.start);
    if (out.empty() || activity == nullptr || out.back().activity != activity ||
        out.back().time.end != time.start)
      out.push_back({time, {}, activity});
    out.back().time.end = time.end;
    const ledger::Sums& sums = record.use;
    out.back().add(record.job, {time.length(), sums.joules.value, sums.ops_low.value,
                                sums.ops_high.value, usage::activity_during(input.activity, time)});
  }
  return out;
}

/// Makes the held time add up to the length of `part`, which rounding may prevent.
std::vector<JobUse> jobs_during(const MeterInterval& interval, const TimeRange& part) {
  std::vector<JobUse> out;
  Millis sum;
  Millis done;
  for (const auto& [job, whole] : interval.jobs) {
    Use use = prorate(whole, interval.time, part);
    sum = sum + whole.held;
    const Millis until{sum.value * part.length().value / interval.time.length().value};
    use.held = until - std::exchange(done, until);
    use.activity.known = std::min(use.activity.known, use.held);
    use.activity.busy = std::min(use.activity.busy, use.activity.known);
    use.activity.idle = std::min(use.activity.idle, use.activity.known);
    if (use.held != Millis{}) out.push_back({job, use});
  }
  return out;
}

/// True if both have the same jobs with the same fractions, apart from rounding.
bool has_same_shares(std::span<const Share> earlier, std::span<const Share> later) {
  const auto is_same = [](const Share& a, const Share& b) {
    const std::int64_t a_length = a.time.length().value;
    const std::int64_t b_length = b.time.length().value;
    const std::int64_t difference = (a.use.held.value * b_length) - (b.use.held.value * a_length);
    return a.job == b.job && a.time.end == b.time.start &&
           std::abs(difference) <= 50 * std::max(a_length, b_length);
  };
  return std::ranges::equal(earlier, later, is_same);
}

class SummaryBuilder {
 public:
  SummaryBuilder(std::optional<Summary> latest, const SummaryInput& input) : input_(input) {
    if (!latest) return;
    size_ = print_summary(*latest).size() + (latest->labels.size() * sizeof(Digest));
    for (const Label& label : latest->labels)
      numbers_.emplace(label.salt, static_cast<std::uint32_t>(numbers_.size() + 1));
    until_ = latest->head.until;
    days_.push_back(*std::move(latest));
  }

  void add(const MeterInterval& interval, UnixMillis limit) {
    for (TimeRange left = interval.time.within({until_, limit}); !left.empty();) {
      const Day day = day_of(left.start);
      const auto hour =
          static_cast<std::size_t>((left.start - range_of_day(day).start).value / hours(1).value);
      if (hour >= hours_per_day) return;
      const TimeRange part = left.within(range_of_hour(day, hour));
      advance_to(part.end);
      const bool has_room =
          size_ < summary_size_max && days_.back().head.metered.size() < metered_ranges_max;
      if (has_room) add_shares(jobs_during(interval, part), part, days_.back().hours.at(hour));
      left.start = part.end;
    }
  }

  void advance_to(UnixMillis until) {
    if (until <= until_) return;
    const Day day = day_of(until - Millis{1});
    if (days_.empty() || days_.back().head.day != day) begin_day(day);
    days_.back().head.until = until_ = until;
    has_changed_ = true;
  }

  std::vector<Summary> finish() && {
    close_day();
    return std::move(days_);
  }

 private:
  void close_day() {
    if (days_.empty()) return;
    if (!has_changed_) return days_.pop_back();
    Summary& summary = days_.back();
    std::vector<Digest> labels(summary.labels.size());
    std::ranges::transform(summary.labels, labels.begin(), label_hash);
    summary.head.hours = hours_hash(summary.hours, labels);
  }

  void begin_day(Day day) {
    Summary next;
    next.head.chip = input_.chip;
    next.head.day = day;
    if (!days_.empty()) {
      if (has_changed_) close_day();
      next.head.previous_until = until_;
      next.head.previous = head_hash(print_head(days_.back().head));
      if (!has_changed_) days_.pop_back();
    }
    days_.push_back(std::move(next));
    numbers_.clear();
    size_ = open_shares_ = 0;
  }

  std::uint32_t number_of(const JobId& job) {
    if (job == JobId{}) return 0;
    const auto [known, is_unseen] = labels_.try_emplace(job);
    if (is_unseen) known->second = label_of(job, *input_.labels);
    const Label& label = known->second;
    std::vector<Label>& labels = days_.back().labels;
    const auto [entry, is_new] = numbers_.try_emplace(label.salt, labels.size() + 1);
    if (is_new) {
      labels.push_back(label);
      size_ += print_label(label).size() + sizeof(Digest);
    }
    return entry->second;
  }

  void add_shares(const std::vector<JobUse>& jobs, const TimeRange& time, Hour& hour) {
    constexpr std::size_t share_size = 48;
    std::vector<Share> shares;
    shares.reserve(jobs.size());
    for (const auto& [job, use] : jobs)
      shares.push_back({time, number_of(job), use});
    const std::span<Share> open =
        std::span(hour.shares).last(std::min(open_shares_, hour.shares.size()));
    if (has_same_shares(open, shares)) {
      for (std::size_t i = 0; i < open.size(); ++i) {
        open[i].time.end = time.end;
        open[i].use.add(shares[i].use);
      }
    } else {
      hour.shares.insert(hour.shares.end(), shares.begin(), shares.end());
      size_ += shares.size() * share_size;
    }
    open_shares_ = shares.size();
    for (Share& share : std::span(hour.shares).last(open_shares_)) {
      for (std::uint64_t* const amount :
           {&share.use.joules, &share.use.ops_low, &share.use.ops_high})
        *amount = std::min(*amount, share_amount_max);
    }
    std::vector<TimeRange>& metered = days_.back().head.metered;
    if (metered.empty() || metered.back().end != time.start) metered.push_back(time);
    metered.back().end = time.end;
  }

  const SummaryInput& input_;
  std::vector<Summary> days_;
  bool has_changed_ = false;  ///< Whether the last of `days_` is new or has grown.
  UnixMillis until_;
  std::map<JobId, Label> labels_;
  std::map<ByteArray<16>, std::uint32_t> numbers_;  ///< Share::job by the salt of the label.
  std::size_t size_ = 0;
  std::size_t open_shares_ = 0;  ///< The last shares, which were added together in this call.
};

}  // namespace

std::vector<Summary> extend_summaries(std::optional<Summary> latest, const SummaryInput& input) {
  std::vector<MeterInterval> intervals = meter_intervals_of(input);
  const bool may_grow = !intervals.empty() && !input.closed_until &&
                        intervals.back().activity != nullptr &&
                        intervals.back().time.end < intervals.back().activity->time.end;
  if (may_grow) intervals.pop_back();
  UnixMillis limit = intervals.empty() ? UnixMillis{} : intervals.back().time.end;
  if (input.whole_hours && !input.closed_until) limit.value -= limit.value % hours(1).value;
  SummaryBuilder builder(std::move(latest), input);
  for (const MeterInterval& interval : intervals)
    builder.add(interval, limit);
  // After an outage, this closes the hours before the first new record immediately.
  builder.advance_to(std::max(limit, input.closed_until.value_or(limit)));
  return std::move(builder).finish();
}

}  // namespace daymark::billing
