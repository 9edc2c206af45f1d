// Prometheus metrics for the GPUs. They use the names of the DCGM exporter, so that its dashboards
// work.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/agent/metering/live_meter.h"

namespace daymark::node {

/// The labels that name a job on its GPU's metrics. An empty one is left out.
struct JobTags {
  std::string job;
  std::string account;
  std::string pod;
  std::string pod_namespace;

  friend auto operator<=>(const JobTags&, const JobTags&) = default;
};

/// The latest reading of one GPU.
struct ChipMetrics {
  std::string name;                           ///< Its name in the installation, such as "gpu0".
  std::optional<agent::ChipReading> reading;  ///< Empty if the GPU does not respond.
  /// As LiveMeter::state.
  Outcome<void> metering = {};  // NOLINT(readability-redundant-member-init)
  /// As in the DCGM exporter, each sample is repeated for each job.
  std::vector<JobTags> jobs = {};  // NOLINT(readability-redundant-member-init)
};

/// Returns the first part of a metrics page; the caller appends other families and the end marker.
/// A value that a GPU does not report has no sample.
[[nodiscard]] std::string accelerator_metrics(std::span<const ChipMetrics> chips,
                                              const std::string& host);

}  // namespace daymark::node
