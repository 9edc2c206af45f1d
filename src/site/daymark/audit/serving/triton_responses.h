// What Triton Inference Server answers, read: its metadata, the models, how one is run. Documented
// at https://github.com/triton-inference-server/server/tree/main/docs/protocol (read in December
// 2026).
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "daymark/audit/serving/report.h"

namespace daymark::serving {

/// Most models that are listed.
inline constexpr std::size_t models_max = 1000;

/// GET /v2. None where it is another server that speaks the same protocol.
[[nodiscard]] std::optional<std::string> triton_version_in(const nlohmann::json& metadata);

/// POST /v2/repository/index. None where it has another form.
[[nodiscard]] std::optional<std::vector<ListedModel>> models_in(const nlohmann::json& index);

/// GET /v2/models/NAME/config: "python", "onnxruntime", "tensorrt_plan"; empty where it isn't told.
[[nodiscard]] std::string backend_in(const nlohmann::json& config);

/// GET /v2/systemsharedmemory/status: the regions' names. None where it has another form.
[[nodiscard]] std::optional<std::vector<std::string>> regions_in(const nlohmann::json& status);

}  // namespace daymark::serving
