// Finds the job that each GPU of this machine is working for.
//
// It returns one job for each GPU. The node service divides a GPU among all of its jobs instead
// (gpu_holders.h), and uses only id_of() and jobs_of().
#pragma once

#include <array>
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

  /// The names of the jobs that these processes belong to.
  [[nodiscard]] std::set<std::string> jobs_of(const std::vector<int>& processes) const;

  /// Returns the same ID for the same label, or a zero ID if the label could not be stored.
  [[nodiscard]] JobId id_of(usage::JobLabel label);

 private:
  /// The processes that had a GPU open at the last check, and their job.
  struct Holders {
    std::vector<int> processes;
    std::string job;
  };

  [[nodiscard]] const std::set<std::string>& gpus_of(const JobNote& note);

  JobDirectories directories_;
  JobNotes notes_;
  usage::JobLabelFile labels_;
  Random& random_;
  GpuMap gpus_;
  /// The GPUs of each note, by its job's name and devices.
  std::map<std::pair<std::string, std::vector<std::string>>, std::set<std::string>> note_gpus_;
  std::map<unsigned, Holders> holders_;
  /// A job that is requeued under another account has the same name, so the key has all fields.
  std::map<std::array<std::string, 4>, JobId> ids_;
};

// Names from version 0.2.
using JobFolders = JobDirectories;

}  // namespace daymark::node
