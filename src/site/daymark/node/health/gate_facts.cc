#include "daymark/node/health/gate_facts.h"

#include "daymark/node/gate_report.h"

namespace daymark::health {

GateFacts read_gate_facts(const installation::Directory& directory) {
  const authority::GateStatus status = node::read_gate_status(directory);
  GateFacts out;
  out.is_abandoned = status == authority::GateStatus::stale;
  if (status != authority::GateStatus::closed) return out;
  const Outcome<JsonDocument> document = node::read_gate_file(directory);
  const std::optional<JsonNode> jobs = document ? document->root().find("jobs") : std::nullopt;
  if (!jobs) return out;
  for (const JsonNode& job : jobs->items().value_or(std::vector<JsonNode>{})) {
    const std::optional<JsonNode> stage = job.find("stage");
    if (stage && stage->is("frozen")) ++out.frozen_jobs;
  }
  return out;
}

}  // namespace daymark::health
