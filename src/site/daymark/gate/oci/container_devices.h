// How many accelerators a container gets, by the rules that its runtime will set.
//
// --device, CDI, --device-cgroup-rule and --privileged all end in those rules. Where there are
// none, as for containers that a user runs without root, what is in the container counts: device
// files and bound paths.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/gate/oci/runtime_config.h"

namespace daymark::oci {

/// A device file of this machine through which an accelerator is used.
struct AcceleratorFile {
  DeviceId id;
  std::string path = {};  // NOLINT(readability-redundant-member-init)
  /// All accelerators share it, as /dev/nvidiactl: it counts as one where none of their own is
  /// open.
  bool shared = false;
};

/// The number of the device file that a path leads to; none where it is something else.
using DeviceAt = std::function<std::optional<DeviceId>(const std::string& path)>;

/// Whether the rules let it be opened. Without rules: no.
[[nodiscard]] bool may_open(std::span<const DeviceRule> rules, DeviceId device);

/// Of the accelerators of this machine, those that the container gets.
[[nodiscard]] std::uint32_t accelerators_in(const OciConfig& config,
                                            std::span<const AcceleratorFile> machine,
                                            const DeviceAt& device_at);

}  // namespace daymark::oci
