// Finds where the beacons of a chip's charter are reached, by what they told the authority.
#pragma once

#include <vector>

#include "daymark/agent/ranging_client.h"
#include "daymark/authority/protocol/helper.h"
#include "daymark/order/charter.h"

namespace daymark::agent {

/// The beacons whose keys the charter names, by their place in it; those that said nothing are left
/// out.
[[nodiscard]] std::vector<BeaconRoute> routes_to(const order::Charter& charter,
                                                 const std::vector<authority::Helper>& helpers);

}  // namespace daymark::agent
