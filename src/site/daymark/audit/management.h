// Finds the management functions on a host and reports how exposed they are. Software inside chips
// and management controllers is not visible, so a function that is not found may still exist.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/audit/management_list.h"
#include "daymark/egress/record.h"

namespace daymark::audit {

enum class ManagementState : unsigned char {
  present,    ///< Installed, or declared by the firmware.
  permitted,  ///< A setting or a device's permissions allow its use.
  running,
  listening,  ///< Running and accepting connections.
};

[[nodiscard]] std::string_view name_of(ManagementState state);

struct ManagementFinding {
  ManagementFunction function;
  ManagementState state = ManagementState::present;
  std::vector<std::string> here;  ///< Sentences that describe what was found.
  std::vector<std::string> shut;  ///< Instructions for disabling it on this host.
};

/// `root` is prepended to every path. If `egress` is not null, the findings include the traffic
/// that each function's processes sent.
[[nodiscard]] std::vector<ManagementFinding> find_management(
    std::span<const ManagementFunction> functions, const std::string& root,
    const egress::Record* egress);

}  // namespace daymark::audit
