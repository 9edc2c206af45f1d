// Attacks on the public record: a second history, a log set back, an entry that nobody can fetch,
// a beacon's receipt under a foreign root. Played in memory against the real witness, mirror and
// verifier.
#pragma once

#include <vector>

#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

/// `tries` of each. The same arguments give the same rows.
[[nodiscard]] std::vector<AttackResult> attack_log(std::uint64_t seed, std::uint64_t tries);

}  // namespace daymark::threats
