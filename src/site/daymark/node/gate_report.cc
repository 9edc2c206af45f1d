#include "daymark/node/gate_report.h"

#include <algorithm>
#include <chrono>
#include <filesystem>

#include <nlohmann/json.hpp>

#include "daymark/base/file.h"
#include "daymark/node/installation/host_report.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::node {

namespace {

std::string gate_file_path(const installation::Directory& directory) {
  return directory.gate() + "/state.json";
}

}  // namespace

Outcome<JsonDocument> read_gate_file(const installation::Directory& directory) {
  constexpr std::size_t size_max = std::size_t{16} << 20U;
  const std::string path = gate_file_path(directory);
  DAYMARK_TRY(const std::string text, read_text(path, size_max));
  return JsonDocument::parse(text, {path});
}

authority::GateStatus read_gate_status(const installation::Directory& directory) {
  using enum authority::GateStatus;
  const Outcome<JsonDocument> document = read_gate_file(directory);
  const std::optional<JsonNode> is_open = document ? document->root().find("open") : std::nullopt;
  if (!is_open) return none;
  if (is_open->boolean().value_or(true)) return open;
  // The gate rewrites the file every ten seconds. A file's time never follows a simulated clock.
  std::error_code ignored;
  const auto written = std::filesystem::last_write_time(gate_file_path(directory), ignored);
  const auto now = std::filesystem::file_time_type::clock::now();
  return now - std::chrono::minutes(1) > written ? stale : closed;
}

Outcome<void> GateReporter::report(const authority::AuthorityClient& server, TickMillis now) {
  DAYMARK_TRY(const auto context, installation::read_context(directory_));
  if (!context) return {};
  const std::string_view status = name_of(read_gate_status(directory_));
  std::string current(status);
  for (const installation::ContextChip& chip : context->chips)
    current += " " + chip.id;
  const bool is_repeated = current == sent_;
  if (is_repeated && (is_stored_ || now - sent_at_ < pause_)) return {};
  pause_ = is_repeated ? std::min(pause_ + pause_, hours(1)) : seconds(1);
  sent_ = std::move(current);
  sent_at_ = now;
  is_stored_ = false;
  DAYMARK_TRY(is_stored_, installation::report_host(server, context->chips, {{"gate", status}}));
  return {};
}

}  // namespace daymark::node
