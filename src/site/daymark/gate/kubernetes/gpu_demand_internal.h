// Computes how many GPUs a Kubernetes object requests.
#pragma once

#include <cstdint>
#include <string>

#include <nlohmann/json.hpp>

#include "daymark/gate/kubernetes/resource_names.h"

namespace daymark::kubernetes {

/// The peak demand of one pod. For each resource, this is the larger of the containers plus the
/// sidecars, and the largest init container plus the sidecars that start before it (KEP-753,
/// "Resources calculation"). Errors: errc::admission_quantity.
[[nodiscard]] Result<GpuDemand> need_of_pod(const nlohmann::json& spec,
                                            const AcceleratorNames& names);

/// The demand of `pods` such pods. Errors: errc::admission_quantity.
[[nodiscard]] Result<GpuDemand> need_of_pods(const nlohmann::json& spec, std::uint64_t pods,
                                             const AcceleratorNames& names);

/// The demand of a pod, or of any object that has a pod template. The number of pods comes from
/// `replicas`, or from `parallelism` and `completions`; a DaemonSet counts as one pod. Null and
/// objects without pods need nothing. Errors: errc::admission_quantity.
[[nodiscard]] Result<GpuDemand> need_of_object(const nlohmann::json& object,
                                               const AcceleratorNames& names);

/// The field as a non-negative integer, or `otherwise` if it is not an integer.
[[nodiscard]] std::uint64_t count_field(const nlohmann::json& object, const char* name,
                                        std::uint64_t otherwise);

/// The field as a string, or an empty string if it is not one.
[[nodiscard]] std::string text_field(const nlohmann::json& object, const char* name);

/// The field, or null if it is missing or `object` is not an object.
[[nodiscard]] const nlohmann::json& field_of(const nlohmann::json& object, const char* name);

}  // namespace daymark::kubernetes
