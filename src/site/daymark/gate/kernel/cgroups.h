// Identifies cgroups for the gate.
#pragma once

#include <string>

#include "daymark/gate/kernel/device_gate.h"

namespace daymark::kernel {

/// Returns the ID of the cgroup (v2) in a directory. Errors: errc::enforce_group.
[[nodiscard]] Outcome<GroupId> id_of_group(const std::string& directory);

// Names from version 0.2. Daymark itself calls os/cgroup.h.

/// Returns the directory of a cgroup given as "user.slice", as "/system.slice/slurmstepd.scope" or
/// as a path under the cgroup mount point. The hybrid layout is supported. Errors:
/// errc::enforce_group.
[[nodiscard]] Outcome<std::string> find_group(const std::string& named);

/// Returns a cgroup's directory without searching the tree. Errors: errc::enforce_group if the
/// cgroup no longer exists.
[[nodiscard]] Outcome<std::string> folder_of_group(GroupId group);

/// Freezes all processes in a cgroup and its descendants, and waits until they are frozen. Work
/// that is already running on an accelerator continues, and its memory stays allocated. Errors:
/// errc::enforce_own_group if the caller is in the cgroup; errc::enforce_group;
/// errc::enforce_not_frozen on timeout, in which case the remaining processes freeze as soon as
/// they can.
[[nodiscard]] Outcome<void> freeze_group(const std::string& directory, Millis timeout = seconds(5));
[[nodiscard]] Outcome<void> thaw_group(const std::string& directory);

/// Kills all processes in a cgroup and its descendants, even frozen ones, and waits until they have
/// exited. Errors: as for freeze_group, with errc::enforce_not_ended on timeout.
[[nodiscard]] Outcome<void> kill_group(const std::string& directory, Millis timeout = seconds(5));

}  // namespace daymark::kernel
