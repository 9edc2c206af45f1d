// Tells `daymark simulate clock advance` whether an agent's round has achieved anything.
#pragma once

#include <string>

#include "daymark/agent/agent.h"

namespace daymark::agent {

/// The parts of the state that a round can change. It leaves out times and the counters that grow
/// in every round.
[[nodiscard]] std::string progress_summary(const AgentState& state);

}  // namespace daymark::agent
