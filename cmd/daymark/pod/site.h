// The jobs of this machine in the site's register of pods, for gates that let work begin.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "pod/chips.h"

#include "daymark/gate/cluster/rank_checker.h"

namespace daymark::cli {

/// What this machine calls itself.
[[nodiscard]] std::string machine_name();

/// Not thread-safe.
class SiteCount {
 public:
  using Count = std::function<Outcome<void>(const std::string& job, const cluster::HostRanks&)>;

  /// `clock` outlives it. Errors: those of gate_pods and HostChips::open.
  [[nodiscard]] static Outcome<std::unique_ptr<SiteCount>> open(Clock& clock);

  /// Counts a job's chips beside those of all hosts; empty where `daymark pod use` named no
  /// register. Must not outlive this.
  [[nodiscard]] Count count();

  /// To be called every few seconds.
  void repeat();

 private:
  SiteCount(std::optional<cluster::QuotaClient> pods, HostChips chips, Clock& clock);

  std::optional<cluster::QuotaClient> pods_;
  HostChips chips_;
  cluster::RankChecker judge_;
};

}  // namespace daymark::cli
