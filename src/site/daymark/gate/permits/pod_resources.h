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

// Interprets the device IDs that the vendors' device plugins and DRA drivers use.

/// Whether the device is a GPU according to the name of its resource or driver.
[[nodiscard]] bool is_gpu_resource(const PodDevice& device);

/// The device file that the ID suggests, such as "/dev/davinci3" for "Ascend910-3", or an empty
/// string. It can be wrong, because Volcano and HAMi give the container another device.
[[nodiscard]] std::string suggested_file(const PodDevice& device);

}  // namespace daymark::permits
