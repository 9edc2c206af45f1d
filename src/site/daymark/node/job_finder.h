// Whom the accelerators of this machine work for.
//
// A job that the scheduler gave a GPU (job_notes.h) has it until it ends, also while it is idle:
// that is how schedulers count. Else the processes that hold the GPU tell, by their control groups
// (job_names.h). All of it is the host's word.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/random.h"
#include "daymark/device/driver.h"
#include "daymark/node/job_notes.h"
#include "daymark/usage/job_labels.h"

namespace daymark::node {

struct JobDirectories {
  std::string notes = default_notes_folder;
  std::string processes = "/proc";
};

/// Draws a salted id for each job that it sees, and keeps its label. Not thread-safe.
class JobFinder {
 public:
  /// `random` must outlive it.
  JobFinder(JobDirectories folders, usage::JobLabelFile labels, Random& random)
      : folders_(std::move(folders)),
        notes_(folders_.notes),
        labels_(std::move(labels)),
        random_(random) {}

  /// A zero id where nobody is known, or where the label could not be kept. `chip` is the driver's
  /// number.
  [[nodiscard]] JobId job_on(device::Driver& driver, unsigned chip);

  /// Like job_on, but only from the scheduler's records. A simulated GPU has no processes.
  [[nodiscard]] JobId scheduled_job_on(unsigned chip);

 private:
  /// The processes that held a chip when it was looked at last, and their job.
  struct Holders {
    std::vector<int> processes;
    std::string job;
  };

  [[nodiscard]] std::string job_of(const std::vector<int>& processes) const;
  [[nodiscard]] JobId id_of(usage::JobLabel label);

  JobDirectories folders_;
  JobNotes notes_;
  usage::JobLabelFile labels_;
  Random& random_;
  std::map<unsigned, Holders> holders_;
  std::map<std::string, JobId> ids_;  ///< by the job's name
};

// Names from version 0.2.
using JobFolders = JobDirectories;

}  // namespace daymark::node
