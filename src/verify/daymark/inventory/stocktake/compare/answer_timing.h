// What the beacons measured of one answer, from verified receipts.
#pragma once

#include <vector>

#include "daymark/base/units.h"
#include "daymark/crypto/ports.h"
#include "daymark/geo/lat_lon.h"
#include "daymark/locate/gpu/observation.h"

namespace daymark::stocktake {

struct RoundTrip {
  crypto::PublicKey beacon;
  geo::LatLon place;  ///< The beacon's own, which it signed.
  double rtt_ms = 0;
  UnixMillis time;
  Millis clock_error;
};

struct AnswerTiming {
  std::vector<RoundTrip> round_trips;  ///< It is not empty.
  double site_km = 0;  ///< The upper bound on the distance from its site, or 0 without a site.
};

/// True if each answer can have come from some location, but no machine can have given both.
[[nodiscard]] bool are_from_two_places(const AnswerTiming& a, const AnswerTiming& b);

/// Rounds outward, by up to 10% and a second, so that the hosts of one site share a few regions.
/// `trips` must not be empty.
[[nodiscard]] locate::Observation observation_of(const std::vector<RoundTrip>& trips);

}  // namespace daymark::stocktake
