// Builds the evidence bundle of a simulated chip in the same way as `daymark evidence bundle`.
#pragma once

#include <vector>

#include "daymark/bundle/format.h"
#include "daymark/sim/fleet/small_fleet.h"

namespace daymark::supernode {

/// The bundle contains the authority's records of the chip up to a fresh attestation, and the
/// chip's latest ranging receipts. Errors: those of the authority's client and of bundle::Builder.
[[nodiscard]] Outcome<std::vector<bundle::Part>> bundle_of(sim::SmallFleet& fleet,
                                                           sim::FleetChip& chip);

}  // namespace daymark::supernode
