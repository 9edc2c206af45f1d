// The cluster limit applies to the total of all allocations, so splitting work into several jobs
// does not bypass it.
#pragma once

#include <cstdint>
#include <map>

#include "daymark/base/ids.h"
#include "daymark/base/result.h"

namespace daymark::cluster {

/// The cluster limit of a job's GPUs, as reported by their host.
struct ClusterLimit {
  std::uint32_t chips = 0;  ///< The smallest limit in their licences, or 0 if none was reported.
  bool observed = false;    ///< In observe-only mode, excesses are logged but not refused.

  friend constexpr bool operator==(const ClusterLimit&, const ClusterLimit&) = default;
};

/// Errors: errc::pod_sum if `sum` exceeds the limit, even in observe-only mode.
[[nodiscard]] Result<void> check_sum(std::uint64_t sum, const ClusterLimit& bound);

/// The number of GPUs that each job is using. Not thread-safe.
class AllocationTable {
 public:
  [[nodiscard]] std::uint64_t sum() const { return sum_; }

  /// Returns 0 if the job has no allocation.
  [[nodiscard]] std::uint32_t chips_of(const JobId& job) const;

  /// What the total would be if this job used `chips` GPUs.
  [[nodiscard]] std::uint64_t sum_with(const JobId& job, std::uint32_t chips) const {
    return sum_ - chips_of(job) + chips;
  }

  /// Sets the job's size. A size of 0 closes its allocation.
  void set(const JobId& job, std::uint32_t chips);

 private:
  std::map<JobId, std::uint32_t> chips_;
  std::uint64_t sum_ = 0;
};

}  // namespace daymark::cluster
