#include "daymark/cluster/allocation_table.h"

#include "daymark/cluster/errors.h"

namespace daymark::pod {

Result<void> check_sum(std::uint64_t sum, const Bound& bound) {
  return bound.chips != 0 && sum > bound.chips ? fail(errc::pod_sum) : ok();
}

std::uint32_t Book::chips_of(const JobId& job) const {
  const auto found = chips_.find(job);
  return found == chips_.end() ? 0 : found->second;
}

void Book::set(const JobId& job, std::uint32_t chips) {
  sum_ = sum_with(job, chips);
  if (chips == 0) {
    chips_.erase(job);
  } else {
    chips_[job] = chips;
  }
}

}  // namespace daymark::pod
