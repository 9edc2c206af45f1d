#include "daymark/audit/serving/triton_responses.h"

#include <algorithm>

#include <nlohmann/json.hpp>

#include "daymark/audit/serving/safe_text_internal.h"

namespace daymark::serving {

std::optional<std::string> triton_version_in(const nlohmann::json& metadata) {
  const std::string version = safe_text_field(metadata, "version");
  if (version.empty()) return std::nullopt;
  // The server's name is configurable, but only Triton has this extension.
  const auto extensions = metadata.find("extensions");
  const bool has_list = extensions != metadata.end() && extensions->is_array();
  const bool is_triton =
      safe_text_field(metadata, "name") == "triton" ||
      (has_list && std::ranges::find(*extensions, "system_shared_memory") != extensions->end());
  return is_triton ? std::optional(version) : std::nullopt;
}

std::optional<std::vector<ListedModel>> models_in(const nlohmann::json& index) {
  if (!index.is_array()) return std::nullopt;
  std::vector<ListedModel> out;
  for (const nlohmann::json& one : index) {
    if (out.size() == models_max) break;
    const std::string name = safe_text_field(one, "name");
    if (name.empty()) return std::nullopt;
    out.push_back({name, safe_text_field(one, "version"), safe_text_field(one, "state"), ""});
  }
  return out;
}

std::string backend_in(const nlohmann::json& config) {
  const std::string backend = safe_text_field(config, "backend");
  return backend.empty() ? safe_text_field(config, "platform") : backend;
}

std::optional<std::vector<std::string>> regions_in(const nlohmann::json& status) {
  if (!status.is_array()) return std::nullopt;
  std::vector<std::string> out;
  for (const nlohmann::json& one : status) {
    if (out.size() == models_max) break;
    out.push_back(safe_text_field(one, "name"));
  }
  return out;
}

}  // namespace daymark::serving
