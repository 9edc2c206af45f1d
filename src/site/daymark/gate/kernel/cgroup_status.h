// Works out how the gate applies to a cgroup.
#pragma once

#include <optional>
#include <string>

#include "daymark/gate/kernel/kernel_gate.h"

namespace daymark::kernel {

struct CgroupStatus {
  bool is_guarded = false;       ///< The gate is attached to the cgroup or an ancestor.
  std::optional<Millis> permit;  ///< The remaining time of the longest permit that applies.
};

/// `group` is a path as in Holder::group, such as "/user.slice".
[[nodiscard]] CgroupStatus cgroup_status(const GateSnapshot& gate, const std::string& group);
/// Counts only the permits that open all of `devices`.
[[nodiscard]] CgroupStatus cgroup_status(const GateSnapshot& gate, const std::string& group,
                                         std::span<const DeviceNumber> devices);

// Names from version 0.2.

[[nodiscard]] inline CgroupStatus standing_of(const GateSnapshot& gate, const std::string& group) {
  return cgroup_status(gate, group);
}

}  // namespace daymark::kernel
