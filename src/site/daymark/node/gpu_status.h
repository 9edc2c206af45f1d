// Queries a GPU's governor for `daymark status` and `daymark why`, and interprets the result.
#pragma once

#include <vector>

#include "daymark/agent/agent.h"
#include "daymark/governor/client.h"

namespace daymark::node {

/// Fills in the chip ID, the status and the governor's time. Errors: those of the client.
[[nodiscard]] Outcome<agent::AgentState> query_gpu(governor::Client& governor);

/// Whether the GPU passes `daymark status --check` for a whole machine. An absent GPU passes,
/// because no job can be scheduled on it.
[[nodiscard]] bool passes_health_check(const agent::AgentState& state);

/// The hashes of the order that suspends the GPU, if any, followed by those of announced orders.
[[nodiscard]] std::vector<Digest> restricting_orders(const governor::Status& status);

}  // namespace daymark::node
