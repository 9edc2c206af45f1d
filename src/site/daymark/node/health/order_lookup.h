// Looks up who signed the orders that restrict a GPU, for `daymark gpu why`.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#include "daymark/node/health/facts.h"

namespace daymark::health {

/// Returns one object for each of node::restricting_orders. It is the authority's description of
/// the order or, if the credential is a host's, {"hash", "kind", "signers", "reason"}. An order
/// that can't be read is {"hash", "error"}. The GPU must have responded.
[[nodiscard]] nlohmann::ordered_json look_up_orders(const AuthorityAddress& authority,
                                                    const GpuFacts& gpu, const Probes& probes);

}  // namespace daymark::health
