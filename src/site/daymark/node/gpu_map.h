// Finds the GPU of an installation that a device file, a UUID or a PCI address refers to.
//
// The number in a device file's name is not the GPU's position. NVIDIA's minor numbers differ from
// its indices, eight MI300X are renderD128, 136 and so on, and /dev/vfio/N is an IOMMU group. The
// kernel is therefore asked for the device's UUID or PCI address each time.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"

namespace daymark::node {

/// If both members are unset, nothing identifies the device, as with simulated GPUs.
struct GpuLookup {
  std::string gpu = {};     ///< The GPU's name, such as "gpu3".
  bool is_foreign = false;  ///< The device was identified, but is not one of the GPUs.

  friend bool operator==(const GpuLookup&, const GpuLookup&) = default;
};

struct KernelDirectories {
  std::string proc = "/proc";
  std::string sysfs = "/sys";
};

/// It is thread-safe if `is_absent` is.
class GpuMap {
 public:
  GpuMap() = default;
  /// `is_absent` tells whether the named GPU has left the machine.
  GpuMap(std::vector<installation::GovernedChip> gpus,
         std::function<bool(const std::string&)> is_absent, KernelDirectories kernel);

  /// The map of this machine.
  [[nodiscard]] static GpuMap of(const installation::Directory& directory,
                                 std::vector<installation::GovernedChip> gpus);

  /// `device` is a path such as "/dev/nvidia3", a UUID, a PCI address, or the name of an AMD
  /// partition such as "amdgpu_xcp_9".
  [[nodiscard]] GpuLookup find(const std::string& device) const;

  /// The minor numbers of NVIDIA's GPUs in the order of their indices, which is that of the PCI
  /// bus.
  [[nodiscard]] std::vector<unsigned> nvidia_minors() const;

 private:
  /// If a replacement has the address of a GPU that has left, the replacement is chosen.
  [[nodiscard]] std::string gpu_where(
      const std::function<bool(const installation::GovernedChip&)>& matches) const;
  [[nodiscard]] std::string gpu_at(const std::string& pci, const std::string& uuid) const;

  std::vector<installation::GovernedChip> gpus_;
  std::function<bool(const std::string&)> is_absent_;
  KernelDirectories kernel_;
};

}  // namespace daymark::node
