// Signals, freezes, thaws and kills jobs through their cgroups.
#pragma once

#include <string>
#include <vector>

#include "daymark/gate/permits/job_cgroups.h"

namespace daymark::permits {

/// The IDs of the processes in a cgroup and below it.
[[nodiscard]] std::vector<int> processes_in(const std::string& group);

/// Whether the contents of /proc/PID/status show a handler for SIGUSR1.
[[nodiscard]] bool catches_save_signal(const std::string& status);

/// The cgroups that contain a job's own processes. Slurm's step daemon is left out: if it were
/// frozen, Slurm could not end the job and would drain the node.
[[nodiscard]] std::vector<std::string> work_groups(const FoundJob& job);

/// The operations of the stop sequence. Not thread-safe.
class JobControl {
 public:
  JobControl() = default;
  JobControl(const JobControl&) = delete;
  JobControl& operator=(const JobControl&) = delete;
  JobControl(JobControl&&) = delete;
  JobControl& operator=(JobControl&&) = delete;
  virtual ~JobControl() = default;

  /// Sends SIGUSR1 to the processes that handle it, and returns their number.
  virtual std::size_t ask_to_save(const FoundJob& job) = 0;
  /// These do not wait for the operation to complete. Errors: errc::enforce_group,
  /// errc::enforce_own_group.
  [[nodiscard]] virtual Outcome<void> freeze(const FoundJob& job) = 0;
  [[nodiscard]] virtual Outcome<void> thaw(const FoundJob& job) = 0;
  [[nodiscard]] virtual Outcome<void> kill(const FoundJob& job) = 0;
};

/// Controls the jobs on this machine.
class CgroupJobControl final : public JobControl {
 public:
  std::size_t ask_to_save(const FoundJob& job) override;
  [[nodiscard]] Outcome<void> freeze(const FoundJob& job) override;
  [[nodiscard]] Outcome<void> thaw(const FoundJob& job) override;
  [[nodiscard]] Outcome<void> kill(const FoundJob& job) override;
};

}  // namespace daymark::permits
