#include <algorithm>
#include <bit>
#include <cmath>

#include "daymark/base/seconds.h"
#include "daymark/usage/account/chip_meter_internal.h"
#include "daymark/usage/errors.h"

namespace daymark::usage {

namespace {

double mean_watts(const Sample& a, const Sample& b) {
  if (!a.watts) return b.watts.value_or(0);
  return (*a.watts + b.watts.value_or(*a.watts)) / 2;
}

/// A GPU that reports no utilisation at this power may have a stuck sensor. If it really is idle,
/// its upper bound is too high, which is the safe direction.
constexpr double working_watts = 250;

bool contradicts_itself(const Sample& sample) {
  return sample.watts.value_or(0) >= working_watts && sample.busy && *sample.busy == 0 &&
         sample.tensor_active.value_or(0) == 0;
}

bool any_work(const Sample& a, const Sample& b) {
  return a.busy.value_or(0) > 0 || b.busy.value_or(0) > 0 || a.tensor_active.value_or(0) > 0 ||
         b.tensor_active.value_or(0) > 0;
}

std::optional<double> mean_busy(const Sample& a, const Sample& b) {
  if (!a.busy || !b.busy) return std::nullopt;
  return std::clamp((*a.busy + *b.busy) / 2, 0.0, 1.0);
}

ledger::Sums plus(const ledger::Sums& a, const ledger::Sums& b) {
  // Bounded by telemetry_span_max and the greatest peak, far below 64 bits.
  return {{a.ops_low.value + b.ops_low.value},
          {a.ops_high.value + b.ops_high.value},
          {a.joules.value + b.joules.value},
          {a.chip_millis.value + b.chip_millis.value}};
}

}  // namespace

/// NVML and DCGM count in millijoules, and exports often keep the number and lose the unit.
void EnergyMeter::judge_unit(double moved, double by_power) {
  constexpr double enough = 1;
  if (judged_ || by_power < enough || moved <= 0) return;
  const double ratio = moved / by_power;
  if (ratio > 200 && ratio < 5000) worth_ = 0.001;
  // A counter that stood still may have missed energy, so a low ratio proves nothing.
  judged_ = counts_millijoules() || advanced_ == 0;
}

double EnergyMeter::step(const Sample& from, const Sample& to) {
  const double joules = measure(from, to);
  const double withheld = std::min(joules, excess_);
  excess_ -= withheld;
  return joules - withheld;
}

/// NVML updates its counter about ten times a second, so a shorter standstill is normal.
double EnergyMeter::stand_in(Millis now, double by_power) {
  pending_ += by_power;
  if (now - moved_at_ < seconds(1)) return 0;
  advanced_ += pending_;
  return std::exchange(pending_, 0);
}

double EnergyMeter::measure(const Sample& from, const Sample& to) {
  const double by_power = mean_watts(from, to) * seconds_in(to.at - from.at);
  integrated_ += by_power;
  if (counter_ && to.energy_joules == counter_) return stand_in(to.at, by_power);
  if (!to.energy_joules || !counter_) {
    advanced_ = counter_ ? advanced_ + by_power : 0;
    if (!counter_) counter_ = to.energy_joules;
    return by_power;
  }
  judge_unit(*to.energy_joules - *counter_, advanced_ + by_power);
  const double moved = (*to.energy_joules - *counter_) * worth_;
  const double advanced = std::exchange(advanced_, 0);
  counter_ = to.energy_joules;
  moved_at_ = to.at;
  pending_ = 0;
  if (moved < 0) {
    // The driver was reloaded, so power replaces what the counter lost.
    ++resets_;
    counted_ += advanced + by_power;
    return by_power;
  }
  counted_ += moved;
  // The counter was stuck rather than late: it goes on without the energy that it missed.
  if (moved < advanced / 2) return std::min(moved, by_power);
  excess_ += std::max(0.0, advanced - moved);
  return std::max(0.0, moved - advanced);
}

ChipMeter::ChipMeter(const AccountOptions& options, const Sample& first)
    : options_(options), last_(first), at_(first.at), energy_(first) {
  open_.start = first.at;
  summary_.gpu = first.gpu;
  summary_.samples = 1;
  summary_.peak = {options.peak_tera_ops, options.peak_clock_mhz, options.is_peak_upper_bound};
}

Result<void> ChipMeter::add(const Sample& sample, std::vector<UsageInterval>& out) {
  if (sample.at < last_.at) return fail(errc::telemetry_order, field::telemetry_time);
  const Step step{sample.at, rates(sample), energy_.step(last_, sample), mean_busy(last_, sample),
                  !any_work(last_, sample)};
  note(sample, step.rates);
  count_step(sample, step.joules);
  spread(step, out);
  last_ = sample;
  return ok();
}

void ChipMeter::count_step(const Sample& to, double joules) {
  const Millis span = to.at - last_.at;
  if (span == Millis{}) return;
  const auto bits = static_cast<unsigned>(std::bit_width(static_cast<std::uint64_t>(span.value)));
  StepClass& steps = steps_[bits];
  ++steps.count;
  steps.time = steps.time + span;
  const bool is_measured = last_.energy_joules && to.energy_joules > last_.energy_joules;
  if (span > options_.gap) steps.in_gaps.add({span, is_measured ? 0 : joules});
}

/// The usual step is the upper quartile, because the samples of two recorders alternate between
/// two distances.
ChipAccount ChipMeter::summary() const {
  constexpr std::int64_t long_gap_steps = 10;
  ChipAccount out = summary_;
  std::int64_t count = 0;
  for (const auto& [bits, steps] : steps_)
    count += steps.count;
  std::int64_t shorter = 0;
  for (const auto& [bits, steps] : steps_) {
    const Millis mean{steps.time.value / steps.count};
    if (shorter <= (count - 1) * 3 / 4) out.usual_step = mean;
    shorter += steps.count;
    out.in_gaps.add(steps.in_gaps);
    if (mean.value > long_gap_steps * out.usual_step.value) out.in_long_gaps.add(steps.in_gaps);
  }
  return out;
}

std::size_t ChipMeter::intervals_until(Millis time) const {
  if (time <= at_) return 0;
  const auto length = options_.interval.value;
  return static_cast<std::size_t>(time.value / length - at_.value / length);
}

void ChipMeter::close(std::vector<UsageInterval>& out) {
  if (at_ == open_.start) return;
  UsageInterval done;
  done.gpu = summary_.gpu;
  done.start = open_.start;
  done.end = at_;
  done.basis = open_.basis;
  done.activity = open_.activity;
  done.activity.busy = std::min(Millis{std::llround(open_.busy_millis)}, done.activity.known);
  const double joules = open_.joules + joules_carried_;
  joules_carried_ = joules - std::floor(joules);
  done.use.chip_millis = {static_cast<std::uint64_t>((at_ - open_.start).value)};
  done.use.joules = {static_cast<std::uint64_t>(std::floor(joules))};
  // The ledger takes no more than the peak (PROTOCOL §10), so a clock above the rated one widens
  // the bound only up to there.
  const TeraOps most = ledger::most_operations(ledger_peak(options_), done.use.chip_millis);
  done.use.ops_high = std::min(TeraOps{static_cast<std::uint64_t>(std::ceil(open_.high))}, most);
  done.use.ops_low =
      std::min(TeraOps{static_cast<std::uint64_t>(std::floor(open_.low))}, done.use.ops_high);
  summary_.use = plus(summary_.use, done.use);
  out.push_back(done);
  open_ = {};
  open_.start = at_;
}

bool ChipMeter::is_unknown(const Sample& to) const {
  return to.at - last_.at > options_.gap || (contradicts_itself(last_) && contradicts_itself(to));
}

/// The recorded clock as a share of the peak's, else the range that was stated.
ClockRange ChipMeter::clock_until(const Sample& to) const {
  constexpr double sure_within = 0.1;
  if (options_.peak_clock_mhz <= 0 || !last_.clock_mhz || !to.clock_mhz) return options_.clock;
  const double share = (*last_.clock_mhz + *to.clock_mhz) / 2 / options_.peak_clock_mhz;
  return {share * (1 - sure_within), share * (1 + sure_within)};
}

ChipMeter::Rates ChipMeter::rates(const Sample& to) const {
  const double peak = options_.peak_tera_ops;
  Rates out;
  out.high = peak;
  const bool has_activity = last_.tensor_active && to.tensor_active;
  if (is_unknown(to)) {
    const bool recorded = to.at - last_.at <= options_.gap;
    if (recorded) out.basis = has_activity ? Basis::tensor_activity : Basis::utilisation;
    return out;
  }
  if (has_activity) {
    const double active = (*last_.tensor_active + *to.tensor_active) / 2;
    const ClockRange clock = clock_until(to);
    out.low = options_.is_peak_upper_bound ? 0 : active * peak * clock.lowest;
    out.high = active * peak * clock.highest;
    out.basis = Basis::tensor_activity;
  } else if (last_.busy && to.busy) {
    out.high = any_work(last_, to) ? peak : 0;
    out.basis = Basis::utilisation;
  }
  return out;
}

void ChipMeter::note(const Sample& to, const Rates& rates) {
  const Millis span = to.at - last_.at;
  ++summary_.samples;
  summary_.span = summary_.span + span;
  if (is_unknown(to)) {
    summary_.unknown = summary_.unknown + span;
    add_unknown({last_.at, to.at});
  } else if (any_work(last_, to)) {
    summary_.busy = summary_.busy + span;
  }
  if (!last_.watts && !to.watts && !(last_.energy_joules && to.energy_joules))
    summary_.energy_unknown = summary_.energy_unknown + span;
  summary_.integrated_joules = energy_.integrated();
  summary_.counter_joules = energy_.counted();
  summary_.counter_resets = energy_.resets();
  summary_.counter_in_millijoules = energy_.counts_millijoules();
  if (span > Millis{}) summary_.basis = std::max(summary_.basis, rates.basis);
}

/// Spans that touch are one.
void ChipMeter::add_unknown(const UnknownSpan& span) {
  std::vector<UnknownSpan>& spans = summary_.unknown_spans;
  if (!spans.empty() && spans.back().end == span.start) {
    spans.back().end = span.end;
  } else if (spans.size() < unknown_spans_max) {
    spans.push_back(span);
  }
}

void ChipMeter::spread(const Step& step, std::vector<UsageInterval>& out) {
  const auto length = options_.interval.value;
  const double whole = seconds_in(step.until - at_);
  // Between two samples of one time the counter may still have moved.
  if (whole <= 0) open_.joules += step.joules;
  while (at_ < step.until) {
    const Millis boundary{(at_.value / length + 1) * length};
    const Millis end = std::min(boundary, step.until);
    const double span = seconds_in(end - at_);
    open_.low += step.rates.low * span;
    open_.high += step.rates.high * span;
    open_.joules += step.joules * span / whole;
    open_.basis = std::max(open_.basis, step.rates.basis);
    if (step.busy) {
      open_.activity.add({end - at_, {}, step.is_idle ? end - at_ : Millis{}});
      open_.busy_millis += *step.busy * span * 1000;
    }
    at_ = end;
    if (at_ == boundary) close(out);
  }
}

}  // namespace daymark::usage
