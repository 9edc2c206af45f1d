#include "daymark/sim/supernode/site_geofence.h"

#include "daymark/locate/errors.h"
#include "daymark/locate/fence.h"
#include "daymark/sim/fleet/fleet_chip.h"

namespace daymark::supernode {

Outcome<std::string> fence_terms(const order::Charter& charter, geo::LatLon site) {
  DAYMARK_TRY(geo::Zone zone, about(geo::Zone::within(site, {fence_km * 1000}), "hall"));
  locate::FenceTask task{std::move(zone), {}, {{"hall", site, 1}}, charter.faults};
  for (const order::BeaconEntry& beacon : charter.beacon_list()) {
    constexpr double degree = 1e-7;
    DAYMARK_TRY(const geo::LatLon place, about(geo::LatLon::of(degree * beacon.place.latitude,
                                                               degree * beacon.place.longitude),
                                               "beacon"));
    const std::string name(beacon.name);
    const auto round_trip = static_cast<double>(sim::round_trip_between(site, place).value);
    task.measured.push_back({0, task.beacons.size(), round_trip * 1e-6});
    task.beacons.push_back({name, place, std::string(beacon.operator_name)});
  }
  DAYMARK_TRY(const locate::CompiledFence fence,
              locate::compile_fence(task, locate::PathLaw(locate::DelayMatrix{})));
  if (!fence.holds()) return refuse(errc::locate_fence_site, "hall");
  return locate::terms_of(fence, task);
}

}  // namespace daymark::supernode
