// The bundle of a chip of a fleet in memory, put together as `daymark bundle make` does it.
#pragma once

#include <vector>

#include "daymark/bundle/format.h"
#include "daymark/sim/fleet/small_fleet.h"

namespace daymark::supernode {

/// What the authority has on record of the chip, up to what the chip attests now, and its last
/// round trips to beacons. Errors: those of the authority's client and of bundle::Builder.
[[nodiscard]] Outcome<std::vector<bundle::Part>> bundle_of(sim::SmallFleet& fleet,
                                                           sim::FleetChip& chip);

}  // namespace daymark::supernode
