// Finds the addresses that the beacons in a GPU's charter have announced to the authority.
#pragma once

#include <vector>

#include "daymark/agent/ranging_client.h"
#include "daymark/authority/protocol/helper.h"
#include "daymark/order/charter.h"

namespace daymark::agent {

/// Returns a route for each beacon in the charter, with its index there. Beacons that have
/// announced no address are left out.
[[nodiscard]] std::vector<BeaconRoute> routes_to(const order::Charter& charter,
                                                 const std::vector<authority::Helper>& helpers);

}  // namespace daymark::agent
