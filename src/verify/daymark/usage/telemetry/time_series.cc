#include <algorithm>
#include <bit>
#include <cmath>
#include <limits>
#include <utility>

#include "daymark/usage/telemetry/time_series_internal.h"

namespace daymark::usage::internal {

namespace {

constexpr double millionths_per_unit = 1e6;
constexpr double no_series_value = std::numeric_limits<double>::quiet_NaN();
/// Differences are stored as even numbers. This odd one precedes the 64 bits of any other value.
constexpr std::int64_t raw_value_mark = 1;

/// Appends a zigzag varint, in which numbers near zero take one byte.
void put_varint(std::int64_t number, std::string& out) {
  auto bits = static_cast<std::uint64_t>(number) << 1U;
  if (number < 0) bits = ~bits;
  for (; bits >= 0x80; bits >>= 7U)
    out.push_back(static_cast<char>(bits | 0x80U));
  out.push_back(static_cast<char>(bits));
}

std::int64_t take_varint(const char*& at) {
  std::uint64_t bits = 0;
  for (unsigned shift = 0;; shift += 7) {
    const std::uint64_t byte = static_cast<unsigned char>(*at++);
    bits |= (byte & 0x7FU) << shift;
    if (byte < 0x80) break;
  }
  return static_cast<std::int64_t>((bits & 1U) == 0 ? bits >> 1U : ~(bits >> 1U));
}

}  // namespace

void PackedSeries::add(const SeriesPoint& point) {
  constexpr double scaled_max = 1e12;
  ++size_;
  const std::int64_t step = point.millis - std::exchange(previous_.millis, point.millis);
  put_varint(step - std::exchange(previous_.step, step), bytes_);
  const std::int64_t millionths =
      std::abs(point.value) < scaled_max ? std::llround(point.value * millionths_per_unit) : 0;
  if (static_cast<double>(millionths) / millionths_per_unit == point.value) {
    put_varint(2 * (millionths - std::exchange(previous_.millionths, millionths)), bytes_);
  } else {
    put_varint(raw_value_mark, bytes_);
    put_varint(std::bit_cast<std::int64_t>(point.value), bytes_);
  }
}

std::vector<SeriesPoint> PackedSeries::unpack() const {
  std::vector<SeriesPoint> out(size_);
  const char* at = bytes_.data();
  Previous previous;
  for (SeriesPoint& point : out) {
    previous.step += take_varint(at);
    previous.millis += previous.step;
    point.millis = previous.millis;
    const std::int64_t code = take_varint(at);
    if (code == raw_value_mark) {
      point.value = std::bit_cast<double>(take_varint(at));
    } else {
      previous.millionths += code / 2;
      point.value = static_cast<double>(previous.millionths) / millionths_per_unit;
    }
  }
  return out;
}

SortedSeries::SortedSeries(std::vector<SeriesPoint> points, bool is_counter)
    : points_(std::move(points)), is_counter_(is_counter) {
  // Equal times are ordered by value, with NaN last, so that the input's order changes nothing.
  const auto is_before = [](const SeriesPoint& a, const SeriesPoint& b) {
    if (a.millis != b.millis) return a.millis < b.millis;
    return !std::isnan(a.value) && (std::isnan(b.value) || a.value < b.value);
  };
  if (!std::ranges::is_sorted(points_, is_before)) std::ranges::sort(points_, is_before);
  merge_repeats();
}

void SortedSeries::merge_repeats() {
  std::size_t kept = 0;
  double least = 0;
  double merged = 0;
  for (const SeriesPoint& point : points_) {
    if (kept == 0 || points_[kept - 1].millis != point.millis) {
      least = point.value;
      merged = 1;
      points_[kept++] = point;
      continue;
    }
    ++repeats_;
    if (std::isnan(point.value)) continue;
    if (point.value != least) ++conflicts_;
    double& value = points_[kept - 1].value;
    value = is_counter_ ? point.value : value + (point.value - value) / ++merged;
  }
  points_.resize(kept);
}

/// The upper quartile, because the points of two replicas alternate between two distances.
std::int64_t SortedSeries::usual_step() {
  if (usual_step_ > 0 || points_.size() < 2) return usual_step_;
  std::vector<std::int64_t> steps(points_.size() - 1);
  for (std::size_t i = 0; i < steps.size(); ++i)
    steps[i] = points_[i + 1].millis - points_[i].millis;
  const auto quartile = steps.begin() + static_cast<std::ptrdiff_t>((steps.size() - 1) * 3 / 4);
  std::ranges::nth_element(steps, quartile);
  usual_step_ = *quartile;
  return usual_step_;
}

double SortedSeries::advance_to(std::int64_t millis) {
  if (!at_end() && next_time() == millis) return points_[next_++].value;
  if (is_counter_) return no_series_value;
  const std::int64_t step = usual_step();
  const SeriesPoint* const before = next_ == 0 ? nullptr : &points_[next_ - 1];
  const SeriesPoint* const after = at_end() ? nullptr : &points_[next_];
  if (before != nullptr && after != nullptr && after->millis - before->millis <= step + step / 2) {
    const double share = static_cast<double>(millis - before->millis) /
                         static_cast<double>(after->millis - before->millis);
    return before->value + (after->value - before->value) * share;
  }
  if (before != nullptr && millis - before->millis <= step / 2) return before->value;
  if (after != nullptr && after->millis - millis <= step / 2) return after->value;
  return no_series_value;
}

}  // namespace daymark::usage::internal
