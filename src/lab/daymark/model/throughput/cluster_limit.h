// Calculates the training time on a cluster of limited size, and on several such clusters that are
// connected by slow links.
#pragma once

#include <cstdint>

#include "daymark/base/failure.h"

namespace daymark::throughput {

struct ClusterJob {
  double operations = 0;           ///< For the whole training run.
  double operations_per_step = 0;  ///< For one step, over all clusters.
  double operations_per_s = 0;     ///< Peak performance of one GPU.
  double mfu = 0.5;                ///< Fraction of peak performance that is reached.
};

/// Clusters that train one model together and periodically average it over the links between them.
struct JoinedClusters {
  std::uint32_t clusters = 2;     ///< If 1, nothing is exchanged.
  double exchanged_bytes = 0;     ///< Size of the gradients or weight updates.
  double link_bit_per_s = 0;      ///< Per cluster, full duplex.
  double link_delay_s = 0;        ///< One way.
  std::uint32_t steps_apart = 1;  ///< Training steps between two exchanges.
  /// Fraction of the time between exchanges that can overlap with an exchange.
  double overlap = 0;
};

struct JoinedTime {
  double exchange_s = 0;  ///< 2 (k - 1) / k S / b, plus latencies.
  double days = 0;        ///< By the formula.
  double simulated_days = 0;
  double worth_chips = 0;  ///< Size of a single cluster that would take equally long.
};

/// Returns operations / (chips x peak x mfu), in days.
[[nodiscard]] double days_of(const ClusterJob& job, double chips);

/// Returns the size of the smallest cluster that finishes within `days`.
[[nodiscard]] double chips_for(const ClusterJob& job, double days);

/// `chips` is the number of GPUs per cluster. The simulation follows each cluster's steps, and each
/// piece of each exchange around the ring of clusters. With many exchanges, it simulates the first
/// ones and extrapolates. Errors: errc::usage_wrong for values out of range.
[[nodiscard]] Outcome<JoinedTime> joined_time(const ClusterJob& job, double chips,
                                              const JoinedClusters& joined);

}  // namespace daymark::throughput
