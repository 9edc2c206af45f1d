#include <fmt/format.h>

#include "daymark/cluster/errors.h"
#include "daymark/gate/cluster/quota_service.h"

namespace daymark::cluster {

Outcome<void> CredentialQuota::charge(const QuotaCaller& caller, Change change) {
  if (!applies_to(caller)) return {};
  const std::string budget = caller.credential + (change == Change::open ? "/open" : "/count");
  if (changes_->take(budget).value == 0) return {};
  return refuse(errc::pod_quota, "credential " + caller.credential,
                "too many changes; try again in a second");
}

Outcome<void> CredentialQuota::check_room(const QuotaCaller& caller, std::size_t held) const {
  if (!applies_to(caller) || held < limits_.shares) return {};
  return refuse(
      errc::pod_quota, "credential " + caller.credential,
      fmt::format("it has {} open allocations; close those that are no longer needed", held));
}

std::optional<JobId> CredentialQuota::retire(const std::string& credential, const JobId& job) {
  std::deque<JobId>& closed = closed_[credential];
  closed.push_back(job);
  if (closed.size() <= limits_.closed_pods) return std::nullopt;
  const JobId oldest = closed.front();
  closed.pop_front();
  return oldest;
}

}  // namespace daymark::cluster
