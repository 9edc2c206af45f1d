// Trains a model on labelled runs and cross-validates it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/usage/workload/model.h"

namespace daymark::workload {

/// A labelled run, with the features of the windows in which a program ran.
struct LabelledRun {
  KnownRun run;
  std::vector<Features> windows;
};

/// Reads a table with the columns run, class, workload, chip, source, file, memory_to_busy and
/// tensor_to_busy, and the telemetry files that it names, which are in `folder`. A run without a
/// file takes its features from the table and counts as one window. Errors: errc::workload_run, and
/// those of catalog::parse_table() and usage::TelemetryReader.
[[nodiscard]] Outcome<std::vector<LabelledRun>> read_runs(const std::string& table,
                                                          const std::string& folder);

/// Returns a model of all runs. Each run is also classified by a model of the other runs, and
/// `unseen` contains those results.
[[nodiscard]] Model learn(const std::vector<LabelledRun>& runs, const std::string& date);

}  // namespace daymark::workload
