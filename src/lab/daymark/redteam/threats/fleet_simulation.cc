#include "daymark/redteam/threats/fleet_simulation.h"

#include <vector>

#include "daymark/base/progress.h"
#include "daymark/redteam/threats/host_attacks.h"

namespace daymark::threats {

Outcome<twin::FleetOutcome> simulate_fleet(const twin::TwinPlan& plan,
                                           const std::stop_token& stop) {
  std::vector<twin::BehaviourKind> behaviours;
  for (const auto table : {twin::builtin_behaviours(), host_attacks()})
    behaviours.insert(behaviours.end(), table.begin(), table.end());
  Progress progress("chips", plan.only ? 1 : plan.chips);
  twin::RunOptions options;
  options.conducts = behaviours;
  options.stop = stop;
  options.progress = [&](std::uint64_t chips) { progress.advance_to(chips); };
  return twin::simulate(plan, options);
}

}  // namespace daymark::threats
