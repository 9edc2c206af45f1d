// Which management functions a host shows, and whether they are open. What runs inside chips and
// management controllers shows nothing here: a function that isn't found may be there all the same.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/audit/management_list.h"
#include "daymark/egress/record.h"

namespace daymark::audit {

enum class ManagementState : unsigned char {
  present,    ///< installed, or declared by the firmware
  permitted,  ///< a setting or the mode of a device lets it be used
  running,
  listening,  ///< runs, and takes connections
};

[[nodiscard]] std::string_view name_of(ManagementState state);

struct ManagementFinding {
  ManagementFunction function;
  ManagementState state = ManagementState::present;
  std::vector<std::string> here;  ///< how it shows: sentences
  std::vector<std::string> shut;  ///< the same, for this host
};

/// Reads files below `root` alone; empty for the machine itself. `egress` adds what a function's
/// processes sent; null without a record.
[[nodiscard]] std::vector<ManagementFinding> find_management(
    std::span<const ManagementFunction> functions, const std::string& root,
    const egress::Record* egress);

}  // namespace daymark::audit
