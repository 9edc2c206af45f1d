// Makes a model from labelled runs and finds out how often it would be wrong on others.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/usage/workload/model.h"

namespace daymark::workload {

/// A labelled run: its class, and windows of the time in which a program ran.
struct LabelledRun {
  KnownRun run;
  std::vector<Features> windows;
};

/// Reads a table of runs with the columns run, class, workload, chip, source, file, memory_to_busy
/// and tensor_to_busy, and the telemetry that it names from `folder`. A run that names no file has
/// its figures in the table: one window. Errors: those of catalog::parse_table and
/// usage::TelemetryReader, errc::workload_run.
[[nodiscard]] Outcome<std::vector<LabelledRun>> read_runs(const std::string& table,
                                                          const std::string& folder);

/// The model of all runs. Each run is also judged by a model of the others: `unseen` has the
/// answers.
[[nodiscard]] Model learn(const std::vector<LabelledRun>& runs, const std::string& date);

}  // namespace daymark::workload
