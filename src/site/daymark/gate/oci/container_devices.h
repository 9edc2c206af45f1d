// Counts the GPUs that a container can use, based on the cgroup device rules that its runtime will
// set.
//
// --device, CDI, --device-cgroup-rule and --privileged all result in such rules. A rootless
// container has no rules, so its device files and bind mounts are counted instead.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/gate/oci/runtime_config.h"

namespace daymark::oci {

/// A device file on this machine that gives access to a GPU.
struct AcceleratorFile {
  DeviceId id;
  std::string path = {};  // NOLINT(readability-redundant-member-init)
  /// True for a file that all GPUs share, such as /dev/nvidiactl. It counts as one GPU if the
  /// container has no file of a specific GPU.
  bool shared = false;
};

/// Returns the device number of the file at a path, or nothing if it is not a device file.
using DeviceAt = std::function<std::optional<DeviceId>(const std::string& path)>;

/// True if the rules allow the device to be opened. An empty list allows nothing.
[[nodiscard]] bool may_open(std::span<const DeviceRule> rules, DeviceId device);

/// The number of this machine's GPUs that the container can use.
[[nodiscard]] std::uint32_t accelerators_in(const OciConfig& config,
                                            std::span<const AcceleratorFile> machine,
                                            const DeviceAt& device_at);

}  // namespace daymark::oci
