// Attacks on the cluster limit: oversized jobs, whole or split into pieces, are checked against the
// rules that the gates use.
#pragma once

#include <vector>

#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

/// Tries each attack `tries` times. The same arguments give the same results.
[[nodiscard]] std::vector<AttackResult> attack_clusters(std::uint64_t seed, std::uint64_t tries);

}  // namespace daymark::threats
