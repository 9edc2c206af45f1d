// Chooses the parameters of a compute challenge and predicts what an answer to it can show.
#pragma once

#include <string>

#include "daymark/inventory/compute/timing.h"

namespace daymark::compute {

/// Returns a task that a CPU answers in a few seconds. The caller sets the seed.
[[nodiscard]] Task trial_task(std::uint32_t chips);
/// The answer to a trial shows no GPUs, however fast it is.
[[nodiscard]] bool is_trial(const Task& task);

/// Finds a model by its ID in the catalogue or by the name that its driver reports.
/// Errors: errc::usage_wrong, with the known IDs.
[[nodiscard]] Outcome<catalog::Chip> find_model(const catalog::Catalog& catalog,
                                                const std::string& name);

/// Returns the assumptions for a host with this total memory bandwidth, or the defaults for 0.
[[nodiscard]] SpeedAssumptions assume_host_bandwidth(double gb_per_second);

struct Prediction {
  double seconds = 0;             ///< The time that the claimed GPUs are expected to need.
  std::uint32_t chips_shown = 0;  ///< The number of GPUs that an answer in that time shows.
  double seconds_one_fewer = 0;   ///< The least time that one GPU fewer would need.
  /// An answer must take less than this to show chips_shown GPUs, or one GPU if that is 0.
  double deadline_seconds = 0;
};

[[nodiscard]] Prediction predict(const Task& task, const ChipSpeed& speed,
                                 const SpeedAssumptions& assumptions);

}  // namespace daymark::compute
