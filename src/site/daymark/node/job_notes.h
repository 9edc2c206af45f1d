// Reads the files that the scheduler's prolog writes for each job on this machine
// (docs/spec/usage.md). Each is named slurm-JOBID, contains KEY=value lines, and is deleted when
// the job ends.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "daymark/usage/job_labels.h"

namespace daymark::node {

inline constexpr const char* default_notes_folder = "/run/daymark/jobs";

/// $DAYMARK_JOBS, or else default_notes_folder.
[[nodiscard]] std::string notes_directory();

struct JobNote {
  usage::JobLabel label;  ///< The salt is not set.
  std::vector<unsigned> gpus;
  /// The job's GPUs across all hosts (DAYMARK_CHIPS), or 0 if the file does not say.
  std::uint32_t chips = 0;
  /// The value of SLURM_JOB_GPUS if it has a malformed item, and otherwise empty.
  std::string invalid_gpus = {};
  /// The device files, UUIDs or PCI addresses of the job's GPUs on this machine (DAYMARK_DEVICES).
  std::vector<std::string> devices = {};
  std::string sluid = {};  ///< The ID after which Slurm 26.05 and later name the job's cgroup.
  /// The GPU's device file and the profile of each of the job's MIG instances (DAYMARK_MIG).
  std::vector<std::pair<std::string, std::string>> mig_instances = {};
  /// The time at which the file was written. It tells the runs of a requeued job apart.
  std::filesystem::file_time_type written = {};
  /// Slurm removes the job's cgroup whenever it runs no step on this machine (DAYMARK_PROLOG).
  bool has_cgroup_only_in_steps = false;
};

/// Parses a Slurm GPU list such as "0,2" or "0-3,7". Malformed items are skipped.
[[nodiscard]] std::vector<unsigned> parse_gpu_list(std::string_view text);

/// Rereads the directory whenever it changes. Not thread-safe.
class JobNotes {
 public:
  explicit JobNotes(std::string directory) : directory_(std::move(directory)) {}

  /// The job that this GPU is assigned to, or null. An unreadable directory has no jobs.
  [[nodiscard]] const JobNote* job_on(unsigned gpu);

  /// The job with this name, such as "slurm:1234", or null. The pointer is valid until the next
  /// call.
  [[nodiscard]] const JobNote* job_named(std::string_view name);

  /// Returns "slurm:1234" for a job that is named by its SLUID and has a note, or else `name`.
  [[nodiscard]] std::string numbered_name(const std::string& name);

  /// The pointers into the result are valid until the next call.
  [[nodiscard]] const std::vector<JobNote>& all();

 private:
  void refresh();

  std::string directory_;
  std::filesystem::file_time_type changed_;
  std::vector<JobNote> notes_;
};

}  // namespace daymark::node
