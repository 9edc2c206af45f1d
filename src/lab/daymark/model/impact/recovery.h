// Estimates the backlog after an outage of the authority, when all GPUs that missed a renewal retry
// at once.
#pragma once

#include <cstdint>

#include "daymark/base/failure.h"
#include "daymark/model/impact/estimate.h"
#include "daymark/order/lapse.h"

namespace daymark::impact {

struct RecoveryOptions {
  double chips = 10'000;
  order::RenewalTiming timing{hours(6), hours(24), hours(48)};
  Millis outage = hours(12);
  double capacity_per_s = 1000;  ///< Renewals that the authority can serve per second.
  std::uint64_t seed = 1;
};

/// Estimates the size of the backlog, the time to clear it, and how many GPUs stop in the meantime.
/// Errors: errc::impact_value, which names the option.
[[nodiscard]] Outcome<Estimate> recovery_answer(const RecoveryOptions& options);

}  // namespace daymark::impact
