// Asks the kernel which PCI device is behind a GPU's device file.
#pragma once

#include <string>
#include <vector>

#include "daymark/node/gpu_map.h"

namespace daymark::node {

struct DeviceAddress {
  std::string pci;        ///< As sysfs spells it.
  std::string uuid = {};  ///< Only NVIDIA's driver reports it.
};

/// `device` is as for GpuMap::find. The result is empty if the kernel does not say, and has several
/// entries only for an IOMMU group.
[[nodiscard]] std::vector<DeviceAddress> addresses_of(const std::string& device,
                                                      const KernelDirectories& kernel);

/// See GpuMap::nvidia_minors.
[[nodiscard]] std::vector<unsigned> nvidia_minors_in(const KernelDirectories& kernel);

}  // namespace daymark::node
