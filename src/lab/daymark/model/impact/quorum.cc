#include "daymark/model/impact/quorum.h"

#include <algorithm>
#include <cmath>

#include "daymark/model/impact/inputs_internal.h"
#include "daymark/model/impact/rng.h"

namespace daymark::impact {

namespace {

/// The probability that exactly `present` signers are available.
double probability_of_presence(const Quorum& quorum, unsigned present) {
  const double n = quorum.signers;
  const double k = present;
  return std::exp(log_ways(n, k)) * std::pow(quorum.availability, k) *
         std::pow(1 - quorum.availability, n - k);
}

}  // namespace

double unavailability(const Quorum& quorum) {
  double out = 0;
  for (unsigned present = 0; present < quorum.needed; ++present)
    out += probability_of_presence(quorum, present);
  return out;
}

order::Outages quorum_outages(const Quorum& quorum) {
  const double gone = unavailability(quorum);
  if (gone <= 0) return {1, quorum.away};
  // An outage starts when exactly enough signers are available and one of them leaves.
  const double away = static_cast<double>(quorum.away.value);
  const double leaves = (1 - quorum.availability) / quorum.availability / away;
  const double begins = probability_of_presence(quorum, quorum.needed) * quorum.needed * leaves;
  const double mean = std::max(1.0, std::round(gone / begins));
  return {1 - gone, Millis{static_cast<std::int64_t>(mean)}};
}

double simulated_unavailability(const Quorum& quorum, std::uint64_t seed) {
  constexpr int draws = 40'000;
  Rng rng(seed);
  const double gone = 1 - quorum.availability;
  // Absences are sampled often enough to make outages common.
  const double shown =
      std::max(gone, (quorum.signers - quorum.needed + 1.0) / (quorum.signers + 1));
  double sum = 0;
  for (int i = 0; i < draws; ++i) {
    double weight = 1;
    unsigned present = 0;
    for (unsigned signer = 0; signer < quorum.signers; ++signer) {
      const bool is_gone = rng.happens(shown);
      weight *= is_gone ? gone / shown : quorum.availability / (1 - shown);
      present += is_gone ? 0 : 1;
    }
    sum += present < quorum.needed ? weight : 0;
  }
  return sum / draws;
}

}  // namespace daymark::impact
