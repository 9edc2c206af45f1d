// Notices that a job has ended although its record is still there, as after a missed epilog.
//
// Slurm and the kubelet create a cgroup for each job and remove it when the job ends. A job whose
// cgroup was never seen, or comes and goes with its steps, lasts as long as its record.
#pragma once

#include <map>
#include <span>
#include <string>

#include "daymark/base/time.h"
#include "daymark/node/job_notes.h"

namespace daymark::node {

/// Not thread-safe.
class JobEnds {
 public:
  /// `cgroups` is the directory below which the cgroup file systems are mounted. `state_file` keeps
  /// the cgroups that were seen across a restart, unless it is empty. `clock` must outlive this
  /// object.
  JobEnds(std::string cgroups, std::string state_file, Clock& clock);

  /// True if the job was seen to have a cgroup, and it does not exist now.
  [[nodiscard]] bool has_ended(const JobNote& note);

  [[nodiscard]] bool has_cgroup(const JobNote& note);

  /// Frees the memory of jobs whose records are gone.
  void forget_others(std::span<const JobNote> notes);

 private:
  struct Job {
    std::string cgroup = {};  ///< It is empty until the cgroup has been found.
    TickMillis search_at;
    Millis pause = seconds(1);
  };

  void save() const;

  std::string cgroups_;
  std::string state_file_;
  Clock& clock_;
  std::map<std::string, Job> jobs_;
};

}  // namespace daymark::node
