// The sum rule of pods: all jobs added up, no more chips work together than the licence allows in
// one cluster, however the work is split.
#pragma once

#include <cstdint>
#include <map>

#include "daymark/base/ids.h"
#include "daymark/base/result.h"

namespace daymark::cluster {

/// What the chips of a job may do, as their host says it.
struct ClusterLimit {
  std::uint32_t chips = 0;  ///< the smallest of their licences' largest clusters; 0: none was said
  bool observed = false;    ///< they only observe: what would be refused is noted

  friend constexpr bool operator==(const ClusterLimit&, const ClusterLimit&) = default;
};

/// Errors: errc::pod_sum where so many may not work together; also for chips that only observe.
[[nodiscard]] Result<void> check_sum(std::uint64_t sum, const ClusterLimit& bound);

/// How many chips each job has at work. Not thread-safe.
class AllocationTable {
 public:
  [[nodiscard]] std::uint64_t sum() const { return sum_; }

  /// 0 where the job has no pod.
  [[nodiscard]] std::uint32_t chips_of(const JobId& job) const;

  /// The sum, were it so many for this job.
  [[nodiscard]] std::uint64_t sum_with(const JobId& job, std::uint32_t chips) const {
    return sum_ - chips_of(job) + chips;
  }

  /// From now on the job has so many; with 0 its pod is closed.
  void set(const JobId& job, std::uint32_t chips);

 private:
  std::map<JobId, std::uint32_t> chips_;
  std::uint64_t sum_ = 0;
};

}  // namespace daymark::cluster
