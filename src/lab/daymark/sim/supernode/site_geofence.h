// The fence of a machine's hall, compiled from its place and the charter's beacons.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/geo/lat_lon.h"
#include "daymark/order/charter.h"

namespace daymark::supernode {

inline constexpr double fence_km = 500;

/// As a batch's terms take it: within fence_km of `hall`. Errors: those of locate::compile_fence;
/// errc::locate_fence_site where honest chips would fail it.
[[nodiscard]] Outcome<std::string> fence_terms(const order::Charter& charter, geo::LatLon hall);

}  // namespace daymark::supernode
