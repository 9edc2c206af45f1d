// Reads workloads that are already parsed, because lists and watch events embed them in other JSON.
#pragma once

#include <nlohmann/json.hpp>

#include "daymark/gate/kubernetes/kueue.h"
#include "daymark/gate/kubernetes/object_lookup_internal.h"

namespace daymark::kubernetes {

/// Like parse_workload, but also counts the claims of its pods, which it gets from `fetch`.
[[nodiscard]] Outcome<std::optional<WaitingWorkload>> read_workload(const nlohmann::json& workload,
                                                                    std::string_view check,
                                                                    const AcceleratorNames& names,
                                                                    const ObjectFetch& fetch,
                                                                    std::uint32_t gpus_per_node);

}  // namespace daymark::kubernetes
