#include "daymark/usage/workload/periodicity.h"

#include <algorithm>
#include <numeric>
#include <vector>

namespace daymark::workload {

namespace {

constexpr std::size_t shortest = 12;

/// Covers lags up to a third of the series. The value at lag 0 is 1.
std::vector<double> autocorrelation(std::span<const double> series) {
  const auto count = static_cast<double>(series.size());
  const double mean = std::accumulate(series.begin(), series.end(), 0.0) / count;
  std::vector<double> swing(series.begin(), series.end());
  for (double& value : swing)
    value -= mean;
  std::vector<double> out;
  for (std::size_t distance = 0; distance <= series.size() / 3; ++distance) {
    const auto later = swing.begin() + static_cast<std::ptrdiff_t>(distance);
    const double sum = std::inner_product(later, swing.end(), swing.begin(), 0.0);
    out.push_back(sum / (count - static_cast<double>(distance)));
  }
  const double variance = out.front();
  if (variance <= 1e-12) return {};
  for (double& value : out)
    value /= variance;
  return out;
}

}  // namespace

std::optional<Periodicity> rhythm_of(std::span<const double> series) {
  if (series.size() < shortest) return std::nullopt;
  const std::vector<double> alike = autocorrelation(series);
  // Adjacent samples are correlated in any series, so the peak must come after the first dip.
  const auto dip = std::ranges::find_if(alike, [](double value) { return value < 0; });
  if (dip == alike.end()) return std::nullopt;
  const auto peak = std::max_element(dip, alike.end());
  return Periodicity{static_cast<double>(peak - alike.begin()), *peak};
}

}  // namespace daymark::workload
