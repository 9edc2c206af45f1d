// Estimates how often too few signers are available to issue licences.
#pragma once

#include <cstdint>

#include "daymark/base/units.h"
#include "daymark/order/lapse.h"

namespace daymark::impact {

/// Signers that have the same availability and are absent independently of each other.
struct Quorum {
  unsigned needed = 3;
  unsigned signers = 5;        ///< At most 64.
  double availability = 0.99;  ///< Per signer.
  Millis away = hours(8);      ///< Mean length of an absence.
};

/// Returns the availability and mean outage length of the whole quorum, for order/lapse.h.
[[nodiscard]] order::Outages quorum_outages(const Quorum& quorum);

/// Returns the fraction of the time in which too few signers are available.
[[nodiscard]] double unavailability(const Quorum& quorum);

/// Estimates the same fraction by importance sampling, because outages are too rare to sample
/// directly.
[[nodiscard]] double simulated_unavailability(const Quorum& quorum, std::uint64_t seed);

}  // namespace daymark::impact
