// What the gate says of the groups that processes are in.
#pragma once

#include <optional>
#include <string>

#include "daymark/gate/kernel/kernel_gate.h"

namespace daymark::enforce {

struct Standing {
  bool is_guarded = false;       ///< the gate is on the group, or on one above it
  std::optional<Millis> permit;  ///< what is left of the longest that reaches it
};

/// `group` as Holder names it: "/user.slice/…".
[[nodiscard]] Standing standing_of(const GateView& gate, const std::string& group);

}  // namespace daymark::enforce
