// Parses what the kubelet says about the devices that it has given to pods.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include "daymark/node/pod_devices.h"

namespace daymark::permits {

using node::PodDevice;
using node::PodDevices;

/// Parses a ListPodResourcesResponse of the PodResources API (v1). The keys are NAMESPACE/NAME,
/// which a terminating pod can share with its successor. Errors: errc::permits_kubelet.
[[nodiscard]] Result<std::multimap<std::string, PodDevices>> parse_pod_resources(
    std::string_view message);

/// As node::read_device_checkpoint. Errors: errc::permits_kubelet.
[[nodiscard]] Result<std::map<std::string, PodDevices>> parse_device_checkpoint(
    std::string_view json);

}  // namespace daymark::permits
