// Finds the job that each GPU of this machine is working for.
//
// If the scheduler assigned a GPU to a job (job_notes.h), the job has it until it ends, even while
// the GPU is idle, because that is how schedulers account. Otherwise the job comes from the cgroups
// of the processes that have the GPU open (job_names.h). All of this is self-reported by the host.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "daymark/base/random.h"
#include "daymark/device/driver.h"
#include "daymark/node/gpu_map.h"
#include "daymark/node/job_notes.h"
#include "daymark/usage/job_labels.h"

namespace daymark::node {

struct JobDirectories {
  std::string notes = default_notes_folder;
  std::string processes = "/proc";
};

/// Generates a salted ID for each new job, and stores the job's label. Not thread-safe.
class JobFinder {
 public:
  /// `random` must outlive it.
  JobFinder(JobDirectories directories, usage::JobLabelFile labels, Random& random)
      : directories_(std::move(directories)),
        notes_(directories_.notes),
        labels_(std::move(labels)),
        random_(random) {}

  /// Returns a zero ID if the job is unknown or its label could not be stored. `chip` is the
  /// driver's index for the GPU.
  [[nodiscard]] JobId job_on(device::Driver& driver, unsigned chip);

  /// Like job_on, but only from the `processes` that have the GPU open.
  [[nodiscard]] JobId job_of_holders(unsigned chip, std::vector<int> processes);

  /// Like job_on, but only from the scheduler's records. A simulated GPU has no processes.
  /// Notes whose devices identify their GPUs are left to scheduled_job_of.
  [[nodiscard]] JobId scheduled_job_on(unsigned chip);

  /// The job whose note has a device of the named GPU, or a zero ID.
  [[nodiscard]] JobId scheduled_job_of(const std::string& gpu);

  void identify_gpus_with(GpuMap gpus) { gpus_ = std::move(gpus); }

 private:
  /// The processes that had a GPU open at the last check, and their job.
  struct Holders {
    std::vector<int> processes;
    std::string job;
  };

  [[nodiscard]] std::string job_of(const std::vector<int>& processes) const;
  [[nodiscard]] const std::set<std::string>& gpus_of(const JobNote& note);
  [[nodiscard]] JobId id_of(usage::JobLabel label);

  JobDirectories directories_;
  JobNotes notes_;
  usage::JobLabelFile labels_;
  Random& random_;
  GpuMap gpus_;
  /// The GPUs of each note, by its job's name and devices.
  std::map<std::pair<std::string, std::vector<std::string>>, std::set<std::string>> note_gpus_;
  std::map<unsigned, Holders> holders_;
  std::map<std::string, JobId> ids_;  ///< Keyed by job name.
};

// Names from version 0.2.
using JobFolders = JobDirectories;

}  // namespace daymark::node
