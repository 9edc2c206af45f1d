#include "daymark/gate/cluster/job_ranks.h"

#include <algorithm>

#include "daymark/cluster/log_entry.h"

namespace daymark::cluster {

std::uint32_t JobRanks::total() const {
  std::map<std::string_view, std::uint32_t> here;
  std::uint64_t largest = 0;
  for (const auto& [counter, report] : hosts_) {
    std::uint32_t& most = here[std::string_view(counter).substr(0, counter.find('#'))];
    most = std::max(most, report.ranks.here);
    largest = std::max<std::uint64_t>(largest, report.ranks.largest);
  }
  std::uint64_t sum = 0;
  for (const auto& [host, ranks] : here)
    sum += ranks;
  return static_cast<std::uint32_t>(
      std::min<std::uint64_t>(std::max(sum, largest), cluster::chips_max));
}

void JobRanks::set(const std::string& host, HostRanks ranks, TickMillis now) {
  if (ranks == HostRanks{}) {
    hosts_.erase(host);
  } else {
    hosts_[host] = {ranks, now};
  }
}

HostRanks JobRanks::of(const std::string& host) const {
  const auto found = hosts_.find(host);
  return found == hosts_.end() ? HostRanks{} : found->second.ranks;
}

void JobRanks::forget(TickMillis then) {
  std::erase_if(hosts_, [&](const auto& host) { return host.second.when < then; });
}

}  // namespace daymark::cluster
