// What a vLLM server answers, read. Documented in vLLM's guide on security
// (https://docs.vllm.ai/en/stable/usage/security/, read in December 2026).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "daymark/audit/serving/report.h"

namespace daymark::serving {

/// GET /version; empty where it has another form.
[[nodiscard]] std::string vllm_version_in(const nlohmann::json& version);

/// GET /v1/models. None where it has another form.
[[nodiscard]] std::optional<std::vector<ListedModel>> served_models_in(const nlohmann::json& list);

struct OpenPaths {
  std::vector<std::string> controls;  ///< change or stop the running server
  std::vector<std::string> guarded;   ///< the same, but behind the key, where there is one
  std::vector<std::string> past_key;  ///< use the models, whatever --api-key says
};

/// GET /openapi.json: those of its paths that others should not reach.
[[nodiscard]] OpenPaths open_paths_in(const nlohmann::json& description);

}  // namespace daymark::serving
