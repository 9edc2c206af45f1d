// The names of the Kubernetes pods on this node, without access to the API server.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "daymark/usage/job_labels.h"

namespace daymark::node {

/// NAMESPACE/NAME of the pods by UID. Kubernetes creates NAMESPACE_NAME_UID in `logs` for each pod.
[[nodiscard]] std::map<std::string, std::string> pod_names(const std::string& logs);

/// The name of a pod without the suffixes that Kubernetes appends for a Deployment, DaemonSet, Job,
/// CronJob or StatefulSet.
[[nodiscard]] std::string workload_of(std::string_view pod);

/// Adds the namespace and the workload of the pod NAMESPACE/NAME, and bills it to that namespace.
/// An empty `pod` changes nothing.
[[nodiscard]] usage::JobLabel with_pod(usage::JobLabel label, std::string_view pod);

}  // namespace daymark::node
