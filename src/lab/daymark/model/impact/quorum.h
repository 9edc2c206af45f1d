// How often too few signers are there to issue licences.
#pragma once

#include <cstdint>

#include "daymark/base/units.h"
#include "daymark/order/lapse.h"

namespace daymark::impact {

/// Signers that are away apart from each other, each with the same share of its time.
struct Quorum {
  unsigned needed = 3;
  unsigned signers = 5;        ///< at most 64
  double availability = 0.99;  ///< of one signer
  Millis away = hours(8);      ///< how long one is away on average
};

/// Issuing as a whole, for order/lapse.h: share of time and mean length of its outages.
[[nodiscard]] order::Outages quorum_outages(const Quorum& quorum);

/// Share of time in which fewer than the needed signers are there.
[[nodiscard]] double unavailability(const Quorum& quorum);

/// The same from draws of each signer's presence, in which absence is made frequent and weighed
/// accordingly.
[[nodiscard]] double simulated_unavailability(const Quorum& quorum, std::uint64_t seed);

}  // namespace daymark::impact
