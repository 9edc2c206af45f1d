// Adds up the GPUs or ranks that the hosts of one job report (see rank_checker.h).
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "daymark/base/units.h"

namespace daymark::cluster {

/// One host's count for a job.
struct HostRanks {
  std::uint32_t here = 0;  ///< The job's ranks on this host.
  /// The size of the largest communicator that they are in, across hosts.
  std::uint32_t largest = 0;

  friend constexpr bool operator==(const HostRanks&, const HostRanks&) = default;
};

/// Many small communicators count the same as one large one. Not thread-safe.
class JobRanks {
 public:
  /// The sum over all hosts, or the size of the largest communicator if that is greater, because
  /// its other hosts have yet to report.
  [[nodiscard]] std::uint32_t total() const;

  /// Replaces the host's previous count; a zero count removes it. Two sources on one host, such as
  /// "node7#gate" and "node7#nccl", count the same ranks, so only the larger number is used.
  void set(const std::string& host, HostRanks ranks, TickMillis now);

  [[nodiscard]] HostRanks of(const std::string& host) const;

  /// Removes the hosts whose last report is older than `then`.
  void forget(TickMillis then);

 private:
  struct Report {
    HostRanks ranks;
    TickMillis when;
  };

  std::map<std::string, Report> hosts_;
};

}  // namespace daymark::cluster
