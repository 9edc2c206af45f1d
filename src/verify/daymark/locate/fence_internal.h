// Helpers shared by the geofence compiler and the beacon planner.
#pragma once

#include <map>

#include "daymark/locate/fence.h"

namespace daymark::locate {

/// Returns the smallest value that `share` of the values do not exceed, or infinity if there are
/// none.
[[nodiscard]] double quantile(const std::vector<double>& ascending, double share);

/// What a governor adds to a round trip for the age of its receipt, at most.
[[nodiscard]] double movement_ms(const FenceTask& task);

/// A chip at a site and a beacon that times it.
struct FenceLeg {
  std::size_t site = 0;
  std::size_t beacon = 0;

  friend auto operator<=>(const FenceLeg&, const FenceLeg&) = default;
};

/// What is known about sites and beacons before a fence is chosen. The task and the law must
/// outlive it.
class FenceFacts {
 public:
  FenceFacts(const FenceTask& task, const PathLaw& law);

  [[nodiscard]] const FenceTask& task() const { return task_; }

  /// The share of the time that a GPU meets the limit. It uses measured round trips, or else the
  /// path model, and allows for movement during a receipt's age.
  [[nodiscard]] double share_within(const FenceLeg& leg, double limit_ms) const;

  /// The smallest limit that the GPU meets for this share of the time.
  [[nodiscard]] double limit_ms(const FenceLeg& leg, double share) const;

  /// The limit that a GPU needs for a new beacon anywhere within `km`.
  [[nodiscard]] double new_limit_ms(double km, double share) const;

  [[nodiscard]] bool is_measured(const FenceLeg& leg) const { return measured_.contains(leg); }

  /// Greatest radius around the beacon or site that lies in the zone, rounded down; 0 if not in it.
  [[nodiscard]] double beacon_depth_km(std::size_t beacon) const { return beacon_depth_[beacon]; }

  [[nodiscard]] double site_depth_km(std::size_t site) const { return site_depth_[site]; }

  /// The greatest limit at which this beacon proves the zone by itself.
  [[nodiscard]] double lone_limit_ms(std::size_t beacon) const {
    return 2 * beacon_depth_[beacon] / task_.speed.km_per_ms;
  }

 private:
  [[nodiscard]] double km_of(const FenceLeg& leg) const;

  const FenceTask& task_;
  const PathLaw& law_;
  double movement_ms_ = 0;
  std::map<FenceLeg, std::vector<double>> measured_;
  std::vector<double> beacon_depth_;
  std::vector<double> site_depth_;
};

/// Greatest radius in km of a disc around `place` that lies in the zone, rounded down by about one
/// percent, since a disc that all but touches the edge is not searched to the end; 0 if the place
/// is not surely inside.
[[nodiscard]] double depth_km(const geo::Zone& zone, geo::LatLon place);

/// The beacons that a site still needs, so that f + 1 nearby operators each prove the zone alone.
[[nodiscard]] MissingBeacons missing_at(const FenceFacts& facts, std::size_t site);

/// Errors: errc::locate_fence_site.
[[nodiscard]] Outcome<void> check_sites(const FenceFacts& facts);

}  // namespace daymark::locate
