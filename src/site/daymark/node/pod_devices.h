// The devices that the kubelet has given to pods.
#pragma once

#include <compare>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/usage/job_labels.h"

namespace daymark::node {

inline constexpr std::size_t device_checkpoint_max = std::size_t{16} << 20U;

struct PodDevice {
  std::string resource;  ///< Such as "nvidia.com/gpu", or the DRA driver's name.
  std::string id;        ///< The device plugin's ID, or the DRA device's name.
  bool is_claim = false;

  friend auto operator<=>(const PodDevice&, const PodDevice&) = default;
};

using PodDevices = std::set<PodDevice>;

/// The ID without the suffix that numbers the replicas of a shared GPU, as in "GPU-3f2c…::2".
[[nodiscard]] std::string physical_id(const PodDevice& device);

/// Parses the file kubelet_internal_checkpoint. Unlike the kubelet's API, it has the devices of
/// init containers, but no DRA claims. The keys are pod UIDs. Errors: those of JsonNode.
[[nodiscard]] Outcome<std::map<std::string, PodDevices>> read_device_checkpoint(
    std::string_view json);

// The names of the Kubernetes pods on this node, without access to the API server.

/// NAMESPACE/NAME of the pods by UID. Kubernetes creates NAMESPACE_NAME_UID in `logs` for each pod.
[[nodiscard]] std::map<std::string, std::string> pod_names(const std::string& logs);

/// The name of a pod without the suffixes that Kubernetes appends for a Deployment, DaemonSet, Job,
/// CronJob or StatefulSet.
[[nodiscard]] std::string workload_of(std::string_view pod);

/// Adds the namespace and the workload of the pod NAMESPACE/NAME, and bills it to that namespace.
/// An empty `pod` changes nothing.
[[nodiscard]] usage::JobLabel with_pod(usage::JobLabel label, std::string_view pod);

}  // namespace daymark::node
