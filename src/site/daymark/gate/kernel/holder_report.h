// Combines the processes that have a GPU open with the state of the gate, for `gate holders`.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/gate/kernel/cgroup_status.h"
#include "daymark/gate/kernel/holders.h"

namespace daymark::kernel {

struct HolderStatus {
  Holder holder;
  std::optional<CgroupStatus> cgroup;  ///< Nothing if the gate could not be queried.
};

struct HolderReport {
  std::string_view gate;  ///< "open", "closed", "none", or "unknown" without root.
  std::vector<HolderStatus> holders;
  std::size_t unseen = 0;  ///< As in Holders.
  /// True if the gate would deny one of the holders if it opened the device now.
  bool has_unpermitted = false;
};

/// Looks for the holders of `devices`, or by default of all accelerators and guarded devices.
/// `gate` is the result of view_gate. This process is left out, because it has only inherited its
/// files. Errors: those in `gate`, except that a missing or unreadable gate is not an error.
[[nodiscard]] Outcome<HolderReport> report_holders(const Outcome<GateSnapshot>& gate,
                                                   std::vector<DeviceNumber> devices);

}  // namespace daymark::kernel
