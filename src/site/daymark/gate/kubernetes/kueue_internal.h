// Workloads that are parsed already: lists and watches hold them inside other JSON. Not installed.
#pragma once

#include <nlohmann/json.hpp>

#include "daymark/gate/kubernetes/kueue.h"

namespace daymark::kubernetes {

/// As parse_workload.
[[nodiscard]] Result<std::optional<WaitingWorkload>> read_workload(const nlohmann::json& workload,
                                                                   std::string_view check,
                                                                   const AcceleratorNames& names);

}  // namespace daymark::kubernetes
