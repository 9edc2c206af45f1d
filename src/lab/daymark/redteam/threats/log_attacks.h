// Attacks on the public log: a split view, a rollback, a withheld entry, and a beacon's receipt
// presented under another root. They run in memory against the real witness, mirror and verifier.
#pragma once

#include <vector>

#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

/// Tries each attack `tries` times. The same arguments give the same results.
[[nodiscard]] std::vector<AttackResult> attack_log(std::uint64_t seed, std::uint64_t tries);

}  // namespace daymark::threats
