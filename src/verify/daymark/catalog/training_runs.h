// Published training runs, which show what share of its peak a chip reaches in practice.
#pragma once

#include <string>
#include <vector>

#include "daymark/catalog/catalog.h"

namespace daymark::catalog {

struct TrainingRun {
  std::string id;  ///< the model's id in the table of models
  std::string name;
  Chip chip;
  double active_parameters = 0;
  double tokens = 0;
  double chip_hours = 0;
  double mfu = 0;       ///< share of the dense BF16 peak over the whole run
  double best_mfu = 0;  ///< the highest share that was reported, and at least `mfu`
  Provenance from;
};

/// Reads training_runs.csv from the directory of a catalogue. Errors: those of load_catalog.
[[nodiscard]] Outcome<std::vector<TrainingRun>> load_training_runs(const std::string& folder);

}  // namespace daymark::catalog
