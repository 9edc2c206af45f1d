#include "daymark/usage/workload/similarity.h"

#include <algorithm>
#include <cmath>
#include <numbers>
#include <numeric>

namespace daymark::workload {

namespace {

/// Tensor activity ranges from almost none to half of the time. The square root evens out its
/// spread.
std::optional<double> square_root(std::optional<double> share) {
  return share ? std::optional(std::sqrt(*share)) : std::nullopt;
}

/// Scales the features so that the runs of a class have about the same spread in each.
std::array<std::optional<double>, 2> scaled(const Features& figures) {
  return {figures.memory, square_root(figures.tensor)};
}

double normal(double distance, double spread) {
  const double z = distance / spread;
  return std::exp(-z * z / 2) / (spread * std::sqrt(2 * std::numbers::pi));
}

/// Returns 0 if the known run lacks one of the given features, or if no feature is given.
double nearness_of(const std::array<std::optional<double>, 2>& of,
                   const std::array<std::optional<double>, 2>& known, const Variety& variety) {
  double out = of[0] || of[1] ? 1 : 0;
  for (std::size_t i = 0; i < of.size(); ++i) {
    if (!of.at(i)) continue;
    out *= known.at(i) ? normal(*of.at(i) - *known.at(i), variety.spread) : 0;
  }
  return out;
}

/// The density of a class at `value` of the feature with the index `figure`.
double density(double value, std::size_t figure, std::span<const KnownRun> runs,
               const Variety& variety, Workload workload) {
  double sum = variety.unseen;
  double weight = variety.unseen;
  for (const KnownRun& run : runs) {
    const std::optional<double> known = scaled(run.figures).at(figure);
    if (run.workload != workload || !known) continue;
    sum += normal(value - *known, variety.spread);
    ++weight;
  }
  return sum / weight;
}

}  // namespace

Similarity likeness_of(const Features& figures, std::span<const KnownRun> runs,
                       const Variety& variety) {
  Similarity out;
  out.fill(1.0 / static_cast<double>(out.size()));
  if (!figures.tensor) return out;
  const auto values = scaled(figures);
  for (std::size_t figure = 0; figure < values.size(); ++figure) {
    const std::optional<double>& value = values.at(figure);
    for (std::size_t i = 0; value && i < out.size(); ++i)
      out.at(i) *= density(*value, figure, runs, variety, Workload{i});
  }
  const double sum = std::accumulate(out.begin(), out.end(), 0.0);
  for (double& value : out)
    value /= sum;
  return out;
}

const KnownRun* closest_run(const Features& figures, std::span<const KnownRun> runs,
                            const Variety& variety) {
  const KnownRun* out = nullptr;
  double nearest = 0;
  for (const KnownRun& run : runs) {
    const double nearness = nearness_of(scaled(figures), scaled(run.figures), variety);
    if (nearness > nearest) out = &run;
    nearest = std::max(nearest, nearness);
  }
  return out;
}

Workload decide(const Similarity& likeness, double least) {
  const auto* const most = std::ranges::max_element(likeness);
  return *most < least ? Workload::undecided
                       : Workload{static_cast<std::size_t>(most - likeness.begin())};
}

}  // namespace daymark::workload
