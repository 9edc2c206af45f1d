#include "daymark/redteam/threats/statistics.h"

#include <algorithm>
#include <cmath>

namespace daymark::threats {

namespace {

/// The 97.5th percentile of the standard normal distribution.
constexpr double normal_point = 1.959963984540054;

struct WilsonTerms {
  double centre = 0.5;
  double half_width = 0.5;
};

WilsonTerms wilson_terms(const Share& share) {
  if (share.tries == 0) return {};
  const auto tries = static_cast<double>(share.tries);
  const double squared = normal_point * normal_point;
  const double part = share.value();
  const double spread = part * (1 - part) / tries + squared / (4 * tries * tries);
  const double scale = 1 + squared / tries;
  return {(part + squared / (2 * tries)) / scale, normal_point * std::sqrt(spread) / scale};
}

/// Returns the largest r for which the r-th smallest and r-th largest of `tries` observations
/// enclose the median with at least 95 % probability, or 0 if there is none. The binomial weights
/// are relative to the middle one, because 2^-tries would underflow.
std::size_t enclosing_rank(std::size_t tries) {
  std::vector<double> weights(tries + 1, 1.0);
  const std::size_t middle = tries / 2;
  double total = 1;
  for (std::size_t k = middle; k > 0; --k) {
    weights[k - 1] = weights[k] * static_cast<double>(k) / static_cast<double>(tries - k + 1);
    total += weights[k - 1];
  }
  for (std::size_t k = middle; k < tries; ++k) {
    weights[k + 1] = weights[k] * static_cast<double>(tries - k) / static_cast<double>(k + 1);
    total += weights[k + 1];
  }
  std::size_t rank = 0;
  double below = weights[0];
  while (rank < middle && below <= 0.025 * total) {
    ++rank;
    below += weights[rank];
  }
  return rank;
}

}  // namespace

double Share::value() const {
  return tries == 0 ? 0 : static_cast<double>(count) / static_cast<double>(tries);
}

double Share::low() const {
  if (count == 0) return 0;
  const WilsonTerms terms = wilson_terms(*this);
  return terms.centre - terms.half_width;
}

double Share::high() const {
  if (count == tries) return 1;
  const WilsonTerms terms = wilson_terms(*this);
  return terms.centre + terms.half_width;
}

MedianTime median_of(std::vector<Millis> times, std::uint64_t never) {
  std::ranges::sort(times);
  MedianTime out{.observed = times.size(), .never = never, .value = {}, .low = {}, .high = {}};
  const std::size_t tries = times.size() + never;
  const auto ranked = [&](std::size_t rank) {
    return rank < times.size() ? std::optional(times[rank]) : std::nullopt;
  };
  if (tries == 0) return out;
  out.value = ranked((tries - 1) / 2);
  const std::size_t rank = enclosing_rank(tries);
  if (rank == 0) return out;
  out.low = ranked(rank - 1);
  out.high = ranked(tries - rank);
  return out;
}

}  // namespace daymark::threats
