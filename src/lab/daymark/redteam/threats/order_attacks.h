// Attacks with orders, licences and emergency grants on a SmallFleet. The attacker is a single
// party, witness, mirror, beacon or host, or someone who stole a key.
#pragma once

#include <functional>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

/// Runs the attacks of `daymark simulate attacks law` and maps them to entries of the threat model.
/// `progress` receives the number of finished attempts, from one thread at a time. The same seed
/// gives the same results. Errors: those of redteam::play_attack.
[[nodiscard]] Outcome<std::vector<AttackResult>> attack_law(
    std::uint64_t seed, const std::function<void(std::uint64_t tries)>& progress);
[[nodiscard]] std::uint64_t law_tries();

/// Tries each of these `tries` times: an expired order, a denial without a finding, a licence batch
/// that omits a chip, and a stolen owner's key. Errors: those of sim::SmallFleet::open.
[[nodiscard]] Outcome<std::vector<AttackResult>> attack_orders(std::uint64_t seed,
                                                               std::uint64_t tries);

}  // namespace daymark::threats
