// What the gate says of the groups that processes are in.
#pragma once

#include <optional>
#include <string>

#include "daymark/gate/kernel/kernel_gate.h"

namespace daymark::kernel {

struct CgroupStatus {
  bool is_guarded = false;       ///< the gate is on the group, or on one above it
  std::optional<Millis> permit;  ///< what is left of the longest that reaches it
};

/// `group` as Holder names it: "/user.slice/…".
[[nodiscard]] CgroupStatus standing_of(const GateSnapshot& gate, const std::string& group);

}  // namespace daymark::kernel
