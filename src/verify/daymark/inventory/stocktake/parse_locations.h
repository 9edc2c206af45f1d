// Parses the values of --site-location and --beacon in `daymark audit new`.
#pragma once

#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/inventory/stocktake/challenge.h"

namespace daymark::stocktake {

/// A round trip of 3 ms to a beacon at the site is enough to show this distance.
inline constexpr std::uint32_t default_site_radius_km = 500;

/// Parses NAME=LAT,LON or NAME=LAT,LON,KM. Errors: errc::usage_wrong.
[[nodiscard]] Outcome<Site> parse_site(const std::string& text);

/// Each text is KEY.pub=LAT,LON,HOST:PORT or, if `charter` names a charter file, NAME=HOST:PORT for
/// one of its beacons. The caller validates the addresses, because this library has no network
/// code. Errors: errc::usage_wrong, and those of the files.
[[nodiscard]] Outcome<std::vector<ListeningBeacon>> parse_beacons(
    const std::vector<std::string>& texts, const std::string& charter);

}  // namespace daymark::stocktake
