#include "daymark/usage/workload/window.h"

#include <algorithm>

#include "daymark/usage/workload/periodicity.h"

namespace daymark::workload {

namespace {

/// No GPU draws this much power when idle.
constexpr double working_watts = 250;
/// Enough for 30 seconds at 100 Hz.
constexpr std::size_t watts_most = 3000;
/// A weaker autocorrelation is treated as noise.
constexpr double least_strength = 0.8;

/// Returns a fraction of the time in which a program ran. It is capped at 1, because sensors round.
std::optional<double> share_of(std::optional<double> part, std::optional<double> busy) {
  if (!part || !busy || *busy <= 0) return std::nullopt;
  return std::min(1.0, *part / *busy);
}

}  // namespace

void WindowMeter::Mean::add(const std::optional<double>& value) {
  if (!value) return;
  sum += *value;
  ++count;
}

std::optional<double> WindowMeter::Mean::value() const {
  return count > 0 ? std::optional(sum / count) : std::nullopt;
}

void WindowMeter::take(const usage::Sample& sample) {
  if (samples_ == 0) first_ = sample.at;
  last_ = sample.at;
  ++samples_;
  if (sample.watts && watts_.size() < watts_most) watts_.push_back(*sample.watts);
  if (!sample.busy && !sample.tensor_active) return;
  ++with_utilisation_;
  const bool works = sample.busy.value_or(0) > 0 || sample.tensor_active.value_or(0) > 0;
  if (!works && sample.watts.value_or(0) >= working_watts) ++contradicted_;
  if (!works) return;
  ++working_;
  busy_.add(sample.busy);
  memory_.add(sample.memory_busy);
  tensor_.add(sample.tensor_active);
}

std::optional<double> WindowMeter::rhythm_seconds() const {
  const std::optional<Periodicity> rhythm = rhythm_of(watts_);
  if (!rhythm || rhythm->strength < least_strength) return std::nullopt;
  const double span = static_cast<double>((last_ - first_).value) / 1000;
  return rhythm->period * span / static_cast<double>(watts_.size() - 1);
}

std::optional<Window> WindowMeter::add(const usage::Sample& sample) {
  const std::int64_t number = sample.at.value / window_length.value;
  std::optional<Window> out;
  if (number != number_) out = finish();
  number_ = number;
  take(sample);
  return out;
}

std::optional<Window> WindowMeter::finish() {
  if (samples_ == 0) return std::nullopt;
  Window out;
  if (with_utilisation_ > 0) out.working = working_ / with_utilisation_;
  out.contradicted = contradicted_ / samples_;
  out.figures = {share_of(memory_.value(), busy_.value()),
                 share_of(tensor_.value(), busy_.value())};
  out.tensor_active = tensor_.value().value_or(0);
  out.rhythm_seconds = rhythm_seconds();
  *this = {};
  return out;
}

}  // namespace daymark::workload
