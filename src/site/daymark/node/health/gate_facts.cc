#include "daymark/node/health/gate_facts.h"

#include <chrono>
#include <filesystem>

#include "daymark/base/file.h"
#include "daymark/base/json_node.h"

namespace daymark::health {

GateFacts read_gate_facts(const installation::Directory& directory) {
  constexpr std::size_t size_max = std::size_t{16} << 20U;
  const std::string file = directory.gate() + "/state.json";
  const auto document = JsonDocument::parse(read_text(file, size_max).value_or(""), {file});
  if (!document) return {};
  const std::optional<JsonNode> open = document->root().find("open");
  const std::optional<JsonNode> jobs = document->root().find("jobs");
  if (!open || open->boolean().value_or(true) || !jobs) return {};
  GateFacts out;
  // The gate rewrites the file every ten seconds. A file's time never follows a simulated clock.
  std::error_code none;
  out.is_abandoned = std::filesystem::file_time_type::clock::now() - std::chrono::minutes(1) >
                     std::filesystem::last_write_time(file, none);
  if (out.is_abandoned) return out;
  for (const JsonNode& job : jobs->items().value_or(std::vector<JsonNode>{})) {
    const std::optional<JsonNode> stage = job.find("stage");
    if (stage && stage->is("frozen")) ++out.frozen_jobs;
  }
  return out;
}

}  // namespace daymark::health
