#include "daymark/locate/fence_inputs.h"

#include <algorithm>
#include <filesystem>
#include <optional>
#include <utility>

#include "daymark/geo/polygon.h"
#include "daymark/locate/errors.h"
#include "daymark/order/geofence.h"

namespace daymark::locate {

namespace {

/// Returns nothing if the specification is empty.
Outcome<std::optional<geo::Country>> build_area(const AreaSpec& spec, const geo::Borders& borders) {
  std::vector<geo::Country> polygons;
  if (!spec.polygon_file.empty()) {
    const std::string stem = std::filesystem::path(spec.polygon_file).stem().string();
    DAYMARK_TRY(geo::Country area, geo::load_polygons(spec.polygon_file, stem));
    polygons.push_back(std::move(area));
  }
  if (spec.countries.empty() && polygons.empty()) return std::nullopt;
  return borders.area(spec.countries, polygons);
}

}  // namespace

Outcome<geo::Zone> build_zone(const ZoneSpec& spec, const geo::Borders& borders) {
  std::vector<geo::Zone> parts;
  DAYMARK_TRY(const auto included, build_area(spec.included, borders));
  if (included) parts.push_back(geo::Zone::in(*included));
  if (!spec.near.empty()) {
    DAYMARK_TRY(const geo::LatLon centre, about(geo::LatLon::parse(spec.near), spec.near));
    DAYMARK_TRY(geo::Zone circle,
                about(geo::Zone::within(centre, {spec.within_km * 1000}), "--within"));
    parts.push_back(std::move(circle));
  }
  geo::Zone inside = parts.size() == 1 ? parts.front() : geo::Zone::any_of(parts);
  DAYMARK_TRY(const auto excluded, build_area(spec.excluded, borders));
  if (!excluded) return inside;
  const bool has_only_countries =
      included && spec.near.empty() && spec.included.polygon_file.empty();
  if (has_only_countries && borders.covers(spec.excluded.countries, spec.included.countries))
    return refuse(errc::locate_zone_empty, "--not-country");
  const geo::Zone outside = geo::Zone::not_in(*excluded);
  return parts.empty() ? outside : geo::Zone::all_of({inside, outside});
}

Result<std::vector<FenceBeacon>> fence_beacons(const order::Charter& charter) {
  constexpr double degrees_per_unit = 1e-7;
  std::vector<FenceBeacon> out;
  for (const order::BeaconEntry& beacon : charter.beacon_list()) {
    DAYMARK_TRY(const geo::LatLon place,
                geo::LatLon::of(degrees_per_unit * beacon.place.latitude,
                                degrees_per_unit * beacon.place.longitude));
    out.push_back({std::string(beacon.name), place, std::string(beacon.operator_name)});
  }
  return out;
}

Result<FenceTask> task_after_amendment(const FenceTask& task, const order::Charter& current,
                                       const order::Charter& next) {
  FenceTask out = task;
  DAYMARK_TRY(out.beacons, fence_beacons(next));
  if (next.faults > current.faults) out.faults = std::max(task.faults, next.faults);
  out.measured.clear();
  for (SiteDelay delay : task.measured) {
    const order::BeaconEntry& beacon = current.beacons[delay.beacon];
    const order::BeaconEntry* const kept = order::find_beacon(next, {beacon.key, 0, beacon.place});
    if (kept == nullptr) continue;
    delay.beacon = static_cast<std::size_t>(kept - next.beacons.data());
    out.measured.push_back(delay);
  }
  return out;
}

}  // namespace daymark::locate
