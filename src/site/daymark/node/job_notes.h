// Notes that a scheduler's prolog leaves for each job of this machine (docs/spec/usage.md): a file
// slurm-JOBID of lines KEY=value, gone when the job has ended.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "daymark/usage/job_labels.h"

namespace daymark::node {

inline constexpr const char* default_notes_folder = "/run/daymark/jobs";

struct JobNote {
  usage::JobLabel label;  ///< without its salt
  std::vector<unsigned> gpus;
  /// DAYMARK_CHIPS: that work together, on all hosts; 0 where the note does not say.
  std::uint32_t chips = 0;
};

/// "0,2" or "0-3,7", as Slurm writes them; what is no number is passed over.
[[nodiscard]] std::vector<unsigned> parse_gpu_list(std::string_view text);

/// Reads the folder again when it has changed. Not thread-safe.
class JobNotes {
 public:
  explicit JobNotes(std::string folder) : folder_(std::move(folder)) {}

  /// The job that was given this GPU, if there is one. A folder that can't be read has no jobs.
  [[nodiscard]] const JobNote* job_on(unsigned gpu);

  /// The job of this name ("slurm:1234"), if it left a note. Valid until the next call.
  [[nodiscard]] const JobNote* job_named(std::string_view name);

 private:
  void look();

  std::string folder_;
  std::filesystem::file_time_type changed_;
  std::vector<JobNote> notes_;
};

}  // namespace daymark::node
