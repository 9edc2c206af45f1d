// Compiles the geofence of a supernode's site from its location and the charter's beacons.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/geo/lat_lon.h"
#include "daymark/order/charter.h"

namespace daymark::supernode {

inline constexpr double fence_km = 500;

/// Returns a geofence of fence_km around `site`, as JSON for a batch's terms. Errors: those of
/// locate::compile_fence, and errc::locate_fence_site if honest chips would fail the geofence.
[[nodiscard]] Outcome<std::string> fence_terms(const order::Charter& charter, geo::LatLon site);

}  // namespace daymark::supernode
