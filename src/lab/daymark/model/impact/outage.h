// Estimates when a fleet stops after licences are no longer issued.
#pragma once

#include <cstdint>

#include "daymark/base/failure.h"
#include "daymark/model/impact/estimate.h"
#include "daymark/order/lapse.h"

namespace daymark::impact {

struct StopOptions {
  double chips = 10'000;
  order::RenewalTiming timing{hours(6), hours(24), hours(48)};
  /// Fraction of the time that a GPU is powered on. Only that time uses up the grace period.
  double powered = 1;
  std::uint64_t seed = 1;
};

/// Estimates when the first, median and last GPUs stop. Errors: errc::impact_value, which names the
/// option.
[[nodiscard]] Outcome<Estimate> stop_answer(const StopOptions& options);

}  // namespace daymark::impact
