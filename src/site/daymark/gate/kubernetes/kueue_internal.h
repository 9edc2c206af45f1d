// Reads workloads that are already parsed, because lists and watch events embed them in other JSON.
#pragma once

#include <nlohmann/json.hpp>

#include "daymark/gate/kubernetes/kueue.h"

namespace daymark::kubernetes {

/// Like parse_workload.
[[nodiscard]] Result<std::optional<WaitingWorkload>> read_workload(const nlohmann::json& workload,
                                                                   std::string_view check,
                                                                   const AcceleratorNames& names);

}  // namespace daymark::kubernetes
