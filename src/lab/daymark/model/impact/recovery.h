// What happens when issuing works again after an outage: all who missed their renewal ask at once.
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
  double capacity_per_s = 1000;  ///< renewals that the authority serves in a second
  std::uint64_t seed = 1;
};

/// How long until nobody waits any more, how many waited, and how many chips stopped meanwhile.
/// Errors: errc::impact_value with the option.
[[nodiscard]] Outcome<Estimate> recovery_answer(const RecoveryOptions& options);

}  // namespace daymark::impact
