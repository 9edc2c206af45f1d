// Parses the responses of a vLLM server. The endpoints are described in vLLM's security guide
// (https://docs.vllm.ai/en/stable/usage/security/, as of December 2026).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "daymark/audit/serving/report.h"

namespace daymark::serving {

/// Parses GET /version. Returns "" if the response is malformed.
[[nodiscard]] std::string vllm_version_in(const nlohmann::json& version);

/// Parses GET /v1/models. Returns nothing if the response is malformed.
[[nodiscard]] std::optional<std::vector<ListedModel>> served_models_in(const nlohmann::json& list);

struct OpenPaths {
  std::vector<std::string> controls;  ///< Endpoints that reconfigure or stop the server.
  /// Like `controls`, but protected by the API key if one is set.
  std::vector<std::string> guarded;
  std::vector<std::string> past_key;  ///< Inference endpoints that ignore --api-key.
};

/// Parses GET /openapi.json and returns the endpoints that should not be exposed.
[[nodiscard]] OpenPaths open_paths_in(const nlohmann::json& description);

}  // namespace daymark::serving
