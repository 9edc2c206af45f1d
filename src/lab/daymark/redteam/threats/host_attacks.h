// Attacks that are available to whoever controls a chip, each as the behaviour of a simulated host.
// fleet_attacks.cc lists the goal of each attack and whether the threat model allows it to succeed.
#pragma once

#include <span>

#include "daymark/sim/twin/behaviour.h"

namespace daymark::threats {

/// The attacks of this module, for twin::RunOptions::conducts.
[[nodiscard]] std::span<const twin::BehaviourKind> host_attacks();

}  // namespace daymark::threats
