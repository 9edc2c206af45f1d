// Formats the state of agents as Prometheus metrics.
#pragma once

#include <span>
#include <string>

#include "daymark/agent/agent.h"
#include "daymark/base/exposition.h"

namespace daymark::agent {

/// Adds each metric family in turn, with one sample per GPU that is labelled with its chip ID.
void add_agent_metrics(std::span<const AgentState* const> states, Exposition& out);

/// Returns the metrics of one GPU in the format of node_exporter's textfile collector.
[[nodiscard]] std::string agent_metrics(const AgentState& state);

}  // namespace daymark::agent
