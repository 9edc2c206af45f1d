// Simulates attacks by hosts, and an authority that stops issuing licences, on the fleet twin.
//
// Four fleets are simulated with the same failure and outage rates. The first has no attack. In the
// second, some hosts attack. In the third, no chip fails and all are suspended, while some hosts
// forge or withhold the order. In the fourth, the authority stops issuing licences.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "daymark/redteam/threats/report.h"
#include "daymark/sim/twin/outcome.h"

namespace daymark::threats {

/// Calls twin::simulate or twin::simulate_in_child.
using FleetSimulator = std::function<Outcome<twin::FleetOutcome>(const twin::TwinPlan& plan)>;

struct FleetAttackOptions {
  std::uint64_t seed = 1;
  std::uint64_t chips = 1500;  ///< in each fleet
};

/// The number of fleets that attack_fleets simulates.
inline constexpr std::uint64_t fleets_played = 4;

struct FleetResults {
  std::vector<AttackResult> attacks;
  std::vector<FalseAlarm> alarms;
  std::vector<HonestCost> costs;
};

/// `progress` receives the number of finished fleets. The same options give the same results.
/// Errors: those of `play`, and errc::threats_fleet if a guarantee was violated for an honest chip.
[[nodiscard]] Outcome<FleetResults> attack_fleets(
    const FleetAttackOptions& options, const FleetSimulator& play,
    const std::function<void(std::uint64_t fleets)>& progress);

}  // namespace daymark::threats
