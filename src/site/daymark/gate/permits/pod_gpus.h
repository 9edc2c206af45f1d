// Interprets the device IDs that the vendors' device plugins and DRA drivers use.
#pragma once

#include <string>

#include "daymark/gate/permits/pod_resources.h"

namespace daymark::permits {

/// Whether the device is a GPU according to the name of its resource or driver.
[[nodiscard]] bool is_gpu_resource(const PodDevice& device);

/// The device file that the ID suggests, such as "/dev/davinci3" for "Ascend910-3", or an empty
/// string. It can be wrong, because Volcano and HAMi give the container another device.
[[nodiscard]] std::string suggested_file(const PodDevice& device);

}  // namespace daymark::permits
