// Which job a process belongs to, by its control group: schedulers and container engines name their
// groups after what runs there.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace daymark::node {

/// "slurm:1234", "pod:UID" or "container:ID" with the twelve digits that tools show; empty for
/// others. `groups` is the content of /proc/PID/cgroup, of either version. A job of Slurm counts
/// before a pod, a pod before its containers.
[[nodiscard]] std::string job_in_groups(std::string_view groups);

/// The user other than root who may create groups in this directory, or move processes into it.
[[nodiscard]] std::optional<unsigned> delegate_of(const std::string& directory);

/// A user can give any name to a group below one that was delegated to him. Such a job's name ends
/// with his number, "slurm:12@1000", so that it is never taken for the job that root named so.
[[nodiscard]] std::string user_job_name(const std::string& job, std::optional<unsigned> user);

/// job_in_groups, with the user's number where he named the group. `root` is where version 2 is
/// mounted; empty: the usual places.
[[nodiscard]] std::string job_of_process_groups(std::string_view groups, std::string root = {});

}  // namespace daymark::node
