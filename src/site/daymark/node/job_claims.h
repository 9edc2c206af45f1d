// How `gate run` reserves a GPU, and tells the node service which job is using it.
//
// A governor that only observes permits any number of jobs, so a run also locks the file gate.lock
// in the GPU's directory. The kernel releases the lock if the run is killed. The file gate.jobs
// next to it lists the latest jobs, one per line: start, end (0 while it runs) and job ID. Runs
// that share the GPU with the first one use gate.lock.1 and gate.jobs.1, and so on.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/agent/agent.h"
#include "daymark/net/descriptor.h"

namespace daymark::node {

struct JobSpan {
  UnixMillis start;
  std::optional<UnixMillis> end;  ///< Empty while the job is running.
  JobId job;
};

/// The exclusive use of a directory among runs of the gate, until this object is destroyed.
class GpuClaim {
 public:
  /// Returns nothing if another run has the claim. Errors: errc::file_not_opened.
  [[nodiscard]] static Outcome<std::optional<GpuClaim>> take(const std::string& directory);

  /// Takes one of the further claims, for a run that shares the GPU. Returns nothing if 64 runs
  /// have the GPU. Errors: errc::file_not_opened.
  [[nodiscard]] static Outcome<std::optional<GpuClaim>> share(const std::string& directory);

  /// Counts the GPU's usage for `job` from now on. Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> begin(const JobId& job, UnixMillis now);
  /// Does nothing before begin(). Errors: errc::file_not_written.
  [[nodiscard]] Outcome<void> end(UnixMillis now);

 private:
  GpuClaim(std::string directory, unsigned slot, net::Descriptor lock)
      : directory_(std::move(directory)), slot_(slot), lock_(std::move(lock)) {}

  [[nodiscard]] static Outcome<std::optional<GpuClaim>> take_slot(const std::string& directory,
                                                                  unsigned slot);
  [[nodiscard]] Outcome<void> store() const;

  std::string directory_;
  unsigned slot_;
  net::Descriptor lock_;
  std::vector<JobSpan> spans_;
};

/// The latest jobs of a GPU. A job whose gate was killed is left out.
[[nodiscard]] std::vector<JobSpan> read_job_spans(const std::string& directory);

/// The jobs that are running on a GPU under the gate.
[[nodiscard]] std::vector<JobId> claimed_jobs(const std::string& directory);

/// Wraps the meter of a GPU so that a gated job gets no usage from before it started. A live meter
/// asks claimed_jobs() for each sample. The readings of a simulated GPU have a fixed length, so
/// they are divided here, in proportion to time.
[[nodiscard]] agent::MeterReading with_gated_jobs(agent::MeterReading meter, std::string directory,
                                                  bool is_simulated);

}  // namespace daymark::node
