// Computes how many GPUs a Kubernetes object requests. Problems are reported by the nodes that
// are passed in, and by the lookup.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "daymark/gate/kubernetes/object_lookup_internal.h"
#include "daymark/gate/kubernetes/resource_names.h"

namespace daymark::kubernetes {

/// The references must outlive it.
struct DemandContext {
  const AcceleratorNames& names;
  ObjectLookup& lookup;
  std::uint32_t gpus_per_node = default_gpus_per_node;
};

/// The GPUs of pods that run at the same time. All arithmetic is capped at count_max.
struct GpuTally {
  std::uint64_t parts = 0;  ///< Those that belong to one pod each.
  std::uint64_t pods = 0;   ///< The pods that use GPUs.
  /// The parts of each named ResourceClaim, which count once however many pods share it.
  std::map<std::string, std::uint64_t> shared = {};

  /// Adds `copies` of `other`.
  GpuTally& add(const GpuTally& other, std::uint64_t copies = 1);
  [[nodiscard]] GpuDemand total() const;
};

/// The peak demand of one pod. For each resource, this is the larger of the containers plus the
/// sidecars, and the largest init container plus the sidecars that start before it (KEP-753,
/// "Resources calculation"). The pod's claims are added to that.
[[nodiscard]] GpuTally need_of_pod(const JsonNode& spec, const DemandContext& context);

/// The GPU parts in a ResourceList, such as {"nvidia.com/gpu": "8"}.
[[nodiscard]] std::uint64_t parts_of_list(const JsonNode& list, const DemandContext& context);

/// The largest set of GPUs that work together in an object: all pods of a Job
/// or a gang, but only one of several independent replicas. A suspended object needs nothing.
[[nodiscard]] GpuDemand need_of_object(const JsonNode& object, const DemandContext& context);

struct Gang {
  std::string label;  ///< Such as "JobSet train". Empty if the object is not part of a gang.
  GpuDemand need;
};

/// Looks up the gang that a pod, Job or StatefulSet belongs to. `own` is the demand
/// of the object itself.
[[nodiscard]] Gang find_gang(const JsonNode& object, const GpuDemand& own,
                             const DemandContext& context);

}  // namespace daymark::kubernetes
