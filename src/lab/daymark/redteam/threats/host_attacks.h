// Attacks that whoever holds a chip can play: a conduct each of a simulated host
// (sim/twin/behaviour.h). What each shall win, and whether the threat model lets it, stands in
// fleet_attacks.h.
#pragma once

#include <span>

#include "daymark/sim/twin/behaviour.h"

namespace daymark::threats {

/// All of them, for twin::RunOptions::conducts and for the program that plays fleets.
[[nodiscard]] std::span<const twin::BehaviourKind> host_attacks();

}  // namespace daymark::threats
