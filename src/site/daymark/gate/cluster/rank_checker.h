// Judges how many chips or ranks a host's jobs have: by the register of pods where it answers, else
// by the licences of the host's own chips alone.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/time.h"
#include "daymark/gate/cluster/host_allocation.h"
#include "daymark/gate/cluster/outage_tracker.h"

namespace daymark::cluster {

/// Not thread-safe. What it is given outlives it.
class RankChecker {
 public:
  /// `host` is as PodRanks takes it. `pods` may be null, and there may be no chips.
  RankChecker(std::string host, const QuotaClient* pods, std::vector<governor::Client*> chips,
              Clock& clock, std::optional<OutageTracker> outage = {})
      : host_(std::move(host)),
        pods_(pods),
        chips_(std::move(chips)),
        clock_(clock),
        outage_(std::move(outage)) {}

  /// A register that fails stops no job that runs, and new ones only when `outage` says so; for ten
  /// seconds nobody waits for it again. Errors: errc::pod_sum, errc::pod_ranks, errc::pod_wish,
  /// errc::pod_silent.
  [[nodiscard]] Outcome<void> take(const std::string& job, HostRanks ranks);

  /// Says again what was taken, each minute: the register forgets old counts. To be called every
  /// few seconds by whoever does not say it again by himself.
  void repeat();

 private:
  [[nodiscard]] ClusterLimit bound();
  [[nodiscard]] Outcome<void> judge(const std::string& job, const HostRanks& ranks);

  std::string host_;
  const QuotaClient* pods_;
  std::vector<governor::Client*> chips_;
  Clock& clock_;
  std::optional<OutageTracker> outage_;
  Outcome<void> tolerated_;  ///< what `outage_` said of the last failure
  ClusterLimit bound_;
  std::vector<crypto::PublicKey> licensed_;
  std::optional<TickMillis> asked_at_;   ///< the chips
  std::optional<TickMillis> silent_at_;  ///< the register
  std::map<std::string, HostRanks> jobs_;
  TickMillis said_at_;
};

}  // namespace daymark::cluster
