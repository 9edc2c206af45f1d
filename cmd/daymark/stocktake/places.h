// Halls and beacons as `daymark stocktake new` takes them.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/inventory/stocktake/challenge.h"

namespace daymark::cli {

/// Where a hall's radius isn't given: a beacon that answers in 3 ms shows as much.
inline constexpr std::uint32_t hall_radius_km = 500;

/// NAME=LAT,LON or NAME=LAT,LON,KM. Errors: errc::usage_wrong.
[[nodiscard]] Outcome<stocktake::Site> hall_argument(const std::string& text);

/// NAME=HOST:PORT of beacons that `charter` names, if a file is given, or
/// KEY.pub=LAT,LON,HOST:PORT. Errors: errc::usage_wrong, errc::place_malformed,
/// errc::net_address_malformed, those of the files.
[[nodiscard]] Outcome<std::vector<stocktake::ListeningBeacon>> beacon_arguments(
    const std::vector<std::string>& texts, const std::string& charter);

}  // namespace daymark::cli
