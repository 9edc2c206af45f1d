// Parses the responses of Triton Inference Server. They are documented at
// https://github.com/triton-inference-server/server/tree/main/docs/protocol (as of December 2026).
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "daymark/audit/serving/report.h"

namespace daymark::serving {

/// The maximum number of models in a report.
inline constexpr std::size_t models_max = 1000;

/// Parses GET /v2. Returns nothing for other servers that use the same protocol.
[[nodiscard]] std::optional<std::string> triton_version_in(const nlohmann::json& metadata);

/// Parses POST /v2/repository/index. Returns nothing if the response is malformed.
[[nodiscard]] std::optional<std::vector<ListedModel>> models_in(const nlohmann::json& index);

/// Parses GET /v2/models/NAME/config. Returns a backend such as "python", "onnxruntime" or
/// "tensorrt_plan", or "" if none is given.
[[nodiscard]] std::string backend_in(const nlohmann::json& config);

/// Parses GET /v2/systemsharedmemory/status and returns the region names, or nothing if the
/// response is malformed.
[[nodiscard]] std::optional<std::vector<std::string>> regions_in(const nlohmann::json& status);

}  // namespace daymark::serving
