// What a limit on the number of accelerators that work together costs, and what several licences
// give whose clusters are joined over a slow link.
#pragma once

#include <cstdint>

#include "daymark/base/failure.h"

namespace daymark::throughput {

struct ClusterJob {
  double operations = 0;           ///< of the whole training
  double operations_per_step = 0;  ///< of one step, all clusters together
  double operations_per_s = 0;     ///< of one accelerator at its peak
  double mfu = 0.5;                ///< share of the peak that is reached
};

/// Clusters that train one model together, and average it over links between them.
struct JoinedClusters {
  std::uint32_t clusters = 2;     ///< 1: nothing is exchanged
  double exchanged_bytes = 0;     ///< gradients, or what a model has moved
  double link_bit_per_s = 0;      ///< of each cluster, both ways at once
  double link_delay_s = 0;        ///< one way
  std::uint32_t steps_apart = 1;  ///< between two exchanges
  double overlap = 0;  ///< share of the time between two exchanges behind which one is hidden
};

struct JoinedTime {
  double exchange_s = 0;  ///< 2 (k - 1) / k S / b, and delays
  double days = 0;        ///< closed form
  double simulated_days = 0;
  double worth_chips = 0;  ///< accelerators in one cluster that would take as long
};

/// In days: operations / (chips x peak x mfu).
[[nodiscard]] double days_of(const ClusterJob& job, double chips);

/// The fewest accelerators in one cluster that end within `days`.
[[nodiscard]] double chips_for(const ClusterJob& job, double days);

/// With `chips` accelerators in each cluster. Simulated: each cluster's steps, and each piece of
/// each exchange on its way around the ring of clusters; of very many exchanges the first ones.
/// Errors: errc::usage_wrong for figures out of range.
[[nodiscard]] Outcome<JoinedTime> joined_time(const ClusterJob& job, double chips,
                                              const JoinedClusters& joined);

}  // namespace daymark::throughput
