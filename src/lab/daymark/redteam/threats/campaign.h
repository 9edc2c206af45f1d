// Every attack of the threat model, one ground after the other, as one report.
#pragma once

#include <cstdint>

#include "daymark/base/progress.h"
#include "daymark/locate/matrix.h"
#include "daymark/redteam/threats/fleet_attacks.h"
#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

struct CampaignOptions {
  FleetAttackOptions fleet;
  std::uint64_t tries = 50;         ///< of each attack on log, gates and orders
  std::size_t place_trials = 12;    ///< of each attack on place, at each of five distances
  std::size_t stocktake_runs = 10;  ///< with each cheat once
};

/// What Progress is to be made with.
[[nodiscard]] std::uint64_t campaign_steps();

/// The same options and delays give the same report, on any machine. Errors: those of the grounds.
[[nodiscard]] Outcome<ThreatReport> attack_all(const CampaignOptions& options,
                                               const locate::DelayMatrix& delays,
                                               const FleetSimulator& play, Progress& progress);

/// Puts the rows into the order of the threat model, and adds what it names besides.
void arrange(ThreatReport& report);

}  // namespace daymark::threats
