// Derives a process's job from its cgroup. Schedulers and container engines name cgroups after the
// job that runs in them.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace daymark::node {

/// Returns "slurm:1234", "slurm:SLUID", "pod:UID" or "container:ID" (with the usual twelve-digit
/// short ID), or an empty string for other cgroups. `groups` is the content of /proc/PID/cgroup,
/// for cgroup v1 or v2. A Slurm job takes precedence over a Kubernetes pod, and a pod over its
/// containers.
[[nodiscard]] std::string job_in_groups(std::string_view groups);

/// The non-root user, if any, who may create cgroups in this directory or move processes into it.
[[nodiscard]] std::optional<unsigned> delegate_of(const std::string& directory);

/// Users can choose any name for a cgroup below one that is delegated to them. The name of such a
/// job ends with the user ID, as in "slurm:12@1000", so that it can't be confused with a job that
/// root named.
[[nodiscard]] std::string user_job_name(const std::string& job, std::optional<unsigned> user);

/// Like job_in_groups, but replaces a SLUID with the job's number (job_notes.h), and adds the user
/// ID if a user named the cgroup. `root` is the cgroup v2
/// mount point, or empty to look it up.
[[nodiscard]] std::string job_of_process_groups(std::string_view groups, std::string root = {});

}  // namespace daymark::node
