// Estimates how much a limit on the size of a cluster slows down a training run.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/catalog/training_runs.h"
#include "daymark/model/impact/estimate.h"
#include "daymark/model/throughput/cluster_limit.h"
#include "daymark/model/throughput/format.h"
#include "daymark/model/throughput/model.h"

namespace daymark::impact {

struct ClusterLimitQuery {
  throughput::Model model;
  catalog::Chip chip;
  std::string chip_name;  ///< The chip as the user named it; repeated in the result.
  throughput::Format format = throughput::Format::bf16;
  std::vector<catalog::TrainingRun> runs;  ///< Published runs, which give the range of efficiency.
  double licensed = 0;                     ///< GPUs allowed in one cluster.
  double training_tokens = 0;
  double step_tokens = 16e6;
  std::optional<double> mfu;  ///< Fraction of peak performance. By default it comes from `runs`.
  double days = 0;            ///< The deadline, or 0 for none.
  /// The data size, bandwidth and delay are ignored; they come from the other fields.
  throughput::JoinedClusters joined{.clusters = 1};
  double link_gbit_per_s = 0;
  double link_delay_ms = 0;
};

/// Checks the numbers, but not the model, chip or runs. Errors: errc::usage_wrong, with the option.
[[nodiscard]] Outcome<void> validate(const ClusterLimitQuery& query);

/// Errors: errc::catalog_unknown if there are no runs, and those of validate(),
/// throughput::peak_of() and throughput::joined_time().
[[nodiscard]] Outcome<Estimate> estimate_cluster_limit(const ClusterLimitQuery& query);

}  // namespace daymark::impact
