// Attacks with orders, licences and grants on a small fleet of the real parts (redteam/
// small_fleet.h): by parties and helpers, each alone, and by whoever stole a key.
#pragma once

#include <functional>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

/// What `daymark redteam law` plays, in rows of the threat model. `progress` counts tries, from one
/// thread at a time. The same seed gives the same rows. Errors: those of redteam::play_attack.
[[nodiscard]] Outcome<std::vector<AttackResult>> attack_law(
    std::uint64_t seed, const std::function<void(std::uint64_t tries)>& progress);
[[nodiscard]] std::uint64_t law_tries();

/// An expired order, a denial without a finding, a licence batch that leaves a chip out, a thief
/// with the owner's key: `tries` of each. Errors: those of redteam::SmallFleet::open.
[[nodiscard]] Outcome<std::vector<AttackResult>> attack_orders(std::uint64_t seed,
                                                               std::uint64_t tries);

}  // namespace daymark::threats
