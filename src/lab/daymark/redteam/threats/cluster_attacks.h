// Jobs that are larger than their licence's largest cluster, whole and in pieces, at the rules by
// which gates decide (gate/job_request.h, cluster/allocation_table.h).
#pragma once

#include <vector>

#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

/// `tries` of each. The same arguments give the same rows.
[[nodiscard]] std::vector<AttackResult> attack_clusters(std::uint64_t seed, std::uint64_t tries);

}  // namespace daymark::threats
