#include "daymark/cluster/allocation_table.h"

#include "daymark/cluster/errors.h"

namespace daymark::cluster {

Result<void> check_sum(std::uint64_t sum, const ClusterLimit& bound) {
  return bound.chips != 0 && sum > bound.chips ? fail(errc::pod_sum) : ok();
}

std::uint32_t AllocationTable::chips_of(const JobId& job) const {
  const auto found = chips_.find(job);
  return found == chips_.end() ? 0 : found->second;
}

void AllocationTable::set(const JobId& job, std::uint32_t chips) {
  sum_ = sum_with(job, chips);
  if (chips == 0) {
    chips_.erase(job);
  } else {
    chips_[job] = chips;
  }
}

}  // namespace daymark::cluster
