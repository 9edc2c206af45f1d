// Finds, lists, freezes and kills cgroups (version 2). A cgroup is named by its directory.
//
// Changing a cgroup needs root or a delegated subtree.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <sys/types.h>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::os {

/// Where cgroup v2 is mounted according to the mount table, or an empty string if it is not.
[[nodiscard]] std::string cgroup_mount(const std::string& mount_table = "/proc/self/mounts");

/// The directory of a cgroup that a user named, either relative to the mount ("user.slice",
/// "/system.slice/slurmstepd.scope") or by its full path. Errors: errc::enforce_group.
[[nodiscard]] Outcome<std::string> find_cgroup(const std::string& name);
/// Whether the path is a directory in a cgroup v2 file system.
[[nodiscard]] bool is_cgroup(const std::string& directory);
/// The kernel's ID for a cgroup, which is the inode of its directory, or 0 if it does not exist.
[[nodiscard]] std::uint64_t cgroup_id(const std::string& directory);
/// The inverse of cgroup_id. It does not search, and needs root. Errors: errc::enforce_group.
[[nodiscard]] Outcome<std::string> cgroup_directory(std::uint64_t id);

/// The cgroups directly below `directory`.
[[nodiscard]] std::vector<std::string> child_cgroups(const std::string& directory);
/// `directory` and all cgroups below it, parents first, but no more than `limit`. A cgroup that is
/// removed during the walk does not hide the others.
[[nodiscard]] std::vector<std::string> cgroup_tree(const std::string& directory,
                                                   std::size_t limit = SIZE_MAX);
/// The processes in a cgroup and below it, except those that this PID namespace cannot see.
[[nodiscard]] std::vector<pid_t> cgroup_processes(const std::string& directory);
/// If anyone but root and the current user can create cgroups in this one or move processes into
/// it, returns its owner.
[[nodiscard]] std::optional<unsigned> cgroup_delegate(const std::string& directory);

/// Moves the calling process into the cgroup. On failure it returns false and sets errno.
[[nodiscard]] bool join_cgroup(const std::string& directory);
/// Removes a cgroup that has no children. It retries for up to a second, because a process leaves
/// its cgroup shortly after its parent has waited for it.
bool remove_cgroup(const std::string& directory);

/// Freezes all processes in the cgroup and below it, and waits for that. Work that a GPU has
/// already started continues, and its memory stays allocated. Errors: errc::enforce_group;
/// errc::enforce_own_group if this process is in the cgroup; errc::enforce_not_frozen after the
/// timeout, in which case the remaining processes freeze as soon as they can.
[[nodiscard]] Outcome<void> freeze_cgroup(const std::string& directory, Millis timeout);
/// Errors: errc::enforce_group.
[[nodiscard]] Outcome<void> thaw_cgroup(const std::string& directory);
/// Kills all processes in the cgroup and below it, including frozen ones, and waits for that.
/// Errors: errc::enforce_group, errc::enforce_own_group, errc::enforce_not_ended after the timeout.
[[nodiscard]] Outcome<void> kill_cgroup(const std::string& directory, Millis timeout);

}  // namespace daymark::os
