// The processes of a job: asked to save, halted, let go on and ended, by their control groups.
#pragma once

#include <string>
#include <vector>

#include "daymark/gate/permits/job_cgroups.h"

namespace daymark::permits {

/// Ids of the processes in a group and all below it.
[[nodiscard]] std::vector<int> processes_in(const std::string& group);

/// Whether the process catches SIGUSR1, by /proc/PID/status: it ends one that does not.
[[nodiscard]] bool catches_save_signal(const std::string& status);

/// The groups that hold a job's work. Slurm's own step process stands beside the user's: halted, it
/// could not take the job's end from its scheduler any more, which would drain the node.
[[nodiscard]] std::vector<std::string> work_groups(const FoundJob& job);

/// What a gate can do to a job. Not thread-safe.
class JobControl {
 public:
  JobControl() = default;
  JobControl(const JobControl&) = delete;
  JobControl& operator=(const JobControl&) = delete;
  JobControl(JobControl&&) = delete;
  JobControl& operator=(JobControl&&) = delete;
  virtual ~JobControl() = default;

  /// Sends SIGUSR1 to those processes that catch it, and returns how many did.
  virtual std::size_t ask_to_save(const FoundJob& job) = 0;
  /// Does not wait until all stand still. Errors of all: those of gate/kernel/cgroups.h.
  [[nodiscard]] virtual Outcome<void> freeze(const FoundJob& job) = 0;
  [[nodiscard]] virtual Outcome<void> thaw(const FoundJob& job) = 0;
  [[nodiscard]] virtual Outcome<void> kill(const FoundJob& job) = 0;
};

/// That of this machine.
class CgroupJobControl final : public JobControl {
 public:
  std::size_t ask_to_save(const FoundJob& job) override;
  [[nodiscard]] Outcome<void> freeze(const FoundJob& job) override;
  [[nodiscard]] Outcome<void> thaw(const FoundJob& job) override;
  [[nodiscard]] Outcome<void> kill(const FoundJob& job) override;
};

}  // namespace daymark::permits
