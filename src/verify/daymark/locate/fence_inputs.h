// Builds the zone and the beacon list of a geofence from what a user specifies.
#pragma once

#include <string>
#include <vector>

#include "daymark/geo/borders.h"
#include "daymark/locate/fence.h"
#include "daymark/order/charter.h"

namespace daymark::locate {

/// Countries and polygons, which are merged so that the borders between them do not count.
struct AreaSpec {
  std::vector<std::string> countries;  ///< ISO 3166 codes, and groups such as "D:5".
  std::string polygon_file;            ///< GeoJSON; may be empty.
};

/// The zone is the union of `included` and the circle, without `excluded`. If only `excluded` is
/// given, it is everywhere else.
struct ZoneSpec {
  AreaSpec included;
  AreaSpec excluded;
  std::string near;  ///< The circle's centre as LAT,LON; may be empty.
  double within_km = 0;
};

/// Errors: errc::country_*, errc::polygon_*, errc::place_malformed, errc::distance_malformed,
/// errc::locate_zone_empty.
[[nodiscard]] Outcome<geo::Zone> build_zone(const ZoneSpec& spec, const geo::Borders& borders);

/// The beacons of a charter, in its order. Errors: errc::place_malformed.
[[nodiscard]] Result<std::vector<FenceBeacon>> fence_beacons(const order::Charter& charter);

/// The task for the same zone and sites with the beacons of `next`. `task` has those of `current`.
/// Measurements of the beacons that stay are kept, and `faults` never falls, because the new
/// alternatives also count before the amendment takes effect. Errors: errc::place_malformed.
[[nodiscard]] Result<FenceTask> task_after_amendment(const FenceTask& task,
                                                     const order::Charter& current,
                                                     const order::Charter& next);

}  // namespace daymark::locate
