// The check that schedulers, container engines and Kubernetes make before a job starts.
//
// The result is not a permit. It predicts the governors' decision and reserves nothing. Enforcement
// relies on the permit that the job gets when it runs (see gate/kernel and gate/cluster).
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/governor/status.h"

namespace daymark::gate {

struct JobRequest {
  /// The scheduler's name for the job, such as "slurm:12". May be empty.
  std::string job = {};          // NOLINT(readability-redundant-member-init)
  std::uint32_t chips = 1;       ///< The job's GPUs across all hosts.
  std::uint32_t chips_here = 1;  ///< Those on this host. If 0, only the job's size is checked.
  std::uint8_t job_class = 0;
  bool may_share = false;  ///< Whether to count GPUs that are running another job.
  bool is_queued = false;  ///< The job is still queued, so running jobs are not added to it.
};

/// Fails with the governor's reason (errc::gov_*), or with the error that prevented the query.
using JobCheck = std::function<Outcome<void>(const JobRequest&)>;

/// Predicts one governor's decision from its status. If `chips_here` is 0, only the licence
/// matters. Errors: the governor's refusals.
[[nodiscard]] Result<void> judge(const governor::Status& status, const JobRequest& request);

/// A governor on this machine, and the state file that its agent writes.
struct LocalGovernor {
  std::string name;
  std::string socket;      ///< agent/transport.h
  std::string state_file;  ///< may be empty
  unsigned devices = 1;    ///< The number of dies or partitions of its card.
};

/// Converts the job's size from the dies or partitions that a scheduler counts to the cards that a
/// licence counts, and rounds up. Like the kernel gate, it takes all cards to have as many devices
/// as this machine's largest. `chips_here` is unchanged, because `chips` has an entry per device.
[[nodiscard]] JobRequest with_size_in_cards(JobRequest request,
                                            std::span<const LocalGovernor> chips);

/// True if the GPU was in observe-only mode when its agent last wrote the state file.
[[nodiscard]] bool observed_last(const std::string& state_file);

/// Returns the governors whose GPUs are installed in the machine.
[[nodiscard]] std::vector<LocalGovernor> present_chips(std::span<const LocalGovernor> chips);

/// Checks that enough GPUs accept the job and, if any GPU has a licence, that a licensed one allows
/// its size. Absent GPUs are not queried. A governor that does not respond counts as accepting only
/// if its state file shows observe-only mode. The check takes at most three seconds, because a job
/// is waiting. Errors: the first refusal, or errc::admission_chips if the host has too few GPUs.
[[nodiscard]] Outcome<void> ask_chips(const JobRequest& request,
                                      std::span<const LocalGovernor> chips);

}  // namespace daymark::gate
