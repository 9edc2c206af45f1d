// Runs all simulated attacks of the threat model and combines the results into one report.
#pragma once

#include <cstdint>

#include "daymark/base/progress.h"
#include "daymark/locate/matrix.h"
#include "daymark/redteam/threats/fleet_attacks.h"
#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

struct CampaignOptions {
  FleetAttackOptions fleet;
  std::uint64_t tries = 50;         ///< attempts per attack on the log, gates and orders
  std::size_t place_trials = 12;    ///< trials per location attack at each of five distances
  std::size_t stocktake_runs = 10;  ///< each run tries every attack once
};

/// The total to construct the Progress of attack_all with.
[[nodiscard]] std::uint64_t campaign_steps();

/// The same options and delays give the same report on any machine. Errors: those of the
/// simulations.
[[nodiscard]] Outcome<ThreatReport> attack_all(const CampaignOptions& options,
                                               const locate::DelayMatrix& delays,
                                               const FleetSimulator& play, Progress& progress);

/// Sorts the results into the order of the threat model, and lists the threats that are not
/// simulated.
void arrange(ThreatReport& report);

}  // namespace daymark::threats
