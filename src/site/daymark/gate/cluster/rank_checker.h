// Checks the GPU or rank counts of a host's jobs against the cluster limit. It uses the cluster
// quota service if that responds, and otherwise only the licences of the host's own GPUs.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/time.h"
#include "daymark/gate/cluster/host_allocation.h"
#include "daymark/gate/cluster/outage_tracker.h"

namespace daymark::cluster {

/// Not thread-safe. The client, the governors and the clock must outlive it.
class RankChecker {
 public:
  /// `host` has the form that JobRanks::set expects. `service` may be null, and `chips` may be
  /// empty.
  RankChecker(std::string host, const QuotaClient* service, std::vector<governor::Client*> chips,
              Clock& clock, std::optional<OutageTracker> outage = {})
      : host_(std::move(host)),
        service_(service),
        chips_(std::move(chips)),
        clock_(clock),
        outage_(std::move(outage)) {}

  /// Checks and records a job's count. A failing service never stops a running job, and stops new
  /// jobs only once `outage` no longer tolerates it. After a failure, the service is not queried
  /// for ten seconds. Errors: errc::pod_sum, errc::pod_ranks, errc::pod_wish, errc::pod_silent.
  [[nodiscard]] Outcome<void> take(const std::string& job, HostRanks ranks);

  /// Resends the recorded counts once a minute, because the service expires old ones. Call it every
  /// few seconds, unless you resend the counts yourself.
  void repeat();

 private:
  [[nodiscard]] ClusterLimit current_limit();
  [[nodiscard]] Outcome<void> check(const std::string& job, const HostRanks& ranks);

  std::string host_;
  const QuotaClient* service_;
  std::vector<governor::Client*> chips_;
  Clock& clock_;
  std::optional<OutageTracker> outage_;
  Outcome<void> tolerated_;  ///< The result of `outage_` for the last failure.
  ClusterLimit limit_;
  std::vector<crypto::PublicKey> licensed_;
  std::optional<TickMillis> queried_at_;  ///< When the GPUs were last queried.
  std::optional<TickMillis> failed_at_;   ///< When the service last failed.
  std::map<std::string, HostRanks> jobs_;
  TickMillis resent_at_;
};

}  // namespace daymark::cluster
