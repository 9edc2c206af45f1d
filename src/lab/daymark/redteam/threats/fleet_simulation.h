// Runs the fleet twin with every host behaviour that Daymark has.
#pragma once

#include <stop_token>

#include "daymark/sim/twin/outcome.h"

namespace daymark::threats {

/// Runs in this process and shows a progress bar on a terminal. The plan may name the twin's
/// built-in behaviours and those of host_attacks(). Errors: those of twin::simulate.
[[nodiscard]] Outcome<twin::FleetOutcome> simulate_fleet(const twin::TwinPlan& plan,
                                                         const std::stop_token& stop);

}  // namespace daymark::threats
