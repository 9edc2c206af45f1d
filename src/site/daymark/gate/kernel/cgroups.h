// Control groups of version 2: found, halted and ended. Linux 5.14 or later; root.
#pragma once

#include <string>

#include "daymark/gate/kernel/device_gate.h"

namespace daymark::kernel {

/// The folder of the group that a person names: "user.slice", "/system.slice/slurmstepd.scope" or
/// a folder where groups are mounted, in a hybrid layout as well. Errors: errc::enforce_group.
[[nodiscard]] Outcome<std::string> find_group(const std::string& named);

/// Errors: errc::enforce_group.
[[nodiscard]] Outcome<GroupId> id_of_group(const std::string& folder);

/// The folder of a group, without a search. Errors: errc::enforce_group where it is gone.
[[nodiscard]] Outcome<std::string> folder_of_group(GroupId group);

/// Halts all processes of a group and below, until thaw_group or kill_group, and waits for it. Work
/// that an accelerator began goes on there, and its memory stays taken. Errors:
/// errc::enforce_own_group for a group that this process is in; errc::enforce_group;
/// errc::enforce_not_frozen where a process does not halt in time: it halts when it can.
[[nodiscard]] Outcome<void> freeze_group(const std::string& folder, Millis patience = seconds(5));
[[nodiscard]] Outcome<void> thaw_group(const std::string& folder);

/// Ends all processes of a group and below, frozen ones too, and waits for it. Errors: as above;
/// errc::enforce_not_ended.
[[nodiscard]] Outcome<void> kill_group(const std::string& folder, Millis patience = seconds(5));

}  // namespace daymark::kernel
