// How many accelerators an object of Kubernetes asks for. Not installed.
#pragma once

#include <cstdint>

#include <nlohmann/json.hpp>

#include "daymark/gate/kubernetes/resource_names.h"

namespace daymark::kubernetes {

/// What one pod needs at the same time: by name, the containers and the sidecars together, or the
/// greatest init container with the sidecars before it (KEP-753, "Resources calculation").
/// Errors: errc::admission_quantity.
[[nodiscard]] Result<GpuDemand> need_of_pod(const nlohmann::json& spec,
                                            const AcceleratorNames& names);

/// `pods` of them. Errors: as above.
[[nodiscard]] Result<GpuDemand> need_of_pods(const nlohmann::json& spec, std::uint64_t pods,
                                             const AcceleratorNames& names);

/// Of a pod, or of whatever has a template of pods: with `replicas`, with `parallelism` and
/// `completions`, or, as a DaemonSet, at least one. null and what has no pods need nothing.
/// Errors: as above.
[[nodiscard]] Result<GpuDemand> need_of_object(const nlohmann::json& object,
                                               const AcceleratorNames& names);

/// The member as a whole number from 0 on, or `otherwise`.
[[nodiscard]] std::uint64_t count_member(const nlohmann::json& object, const char* name,
                                         std::uint64_t otherwise);

/// The member, or null. `object` may be anything.
[[nodiscard]] const nlohmann::json& part_of(const nlohmann::json& object, const char* name);

}  // namespace daymark::kubernetes
