// Attacks by hosts, and by an authority that falls silent, on simulated fleets
// (sim/twin/outcome.h).
//
// Four fleets with the same wear and outages: one without any attack, one in which some hosts
// attack and the others are honest, one whose chips are all suspended while some hosts forge or
// withhold the order, and one whose authority issues nothing more.
#pragma once

#include <cstdint>
#include <functional>
#include <vector>

#include "daymark/redteam/threats/report.h"
#include "daymark/sim/twin/outcome.h"

namespace daymark::threats {

/// twin::play or twin::play_beside.
using FleetSimulator = std::function<Outcome<twin::FleetOutcome>(const twin::TwinPlan& plan)>;

struct FleetAttackOptions {
  std::uint64_t seed = 1;
  std::uint64_t chips = 1500;  ///< of each fleet
};

/// How many fleets are played.
inline constexpr std::uint64_t fleets_played = 4;

struct FleetResults {
  std::vector<AttackResult> attacks;
  std::vector<FalseAlarm> alarms;
  std::vector<HonestCost> costs;
};

/// `progress` counts fleets. The same options give the same results. Errors: those of `play`;
/// errc::threats_fleet where an honest chip broke a rule that always holds.
[[nodiscard]] Outcome<FleetResults> attack_fleets(
    const FleetAttackOptions& options, const FleetSimulator& play,
    const std::function<void(std::uint64_t fleets)>& progress);

}  // namespace daymark::threats
