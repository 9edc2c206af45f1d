// When a fleet stops once no licences are issued any more.
#pragma once

#include <cstdint>

#include "daymark/base/failure.h"
#include "daymark/model/impact/estimate.h"
#include "daymark/order/lapse.h"

namespace daymark::impact {

struct StopOptions {
  double chips = 10'000;
  order::RenewalTiming timing{hours(6), hours(24), hours(48)};
  double powered = 1;  ///< share of time in which a chip has power: grace counts no other
  std::uint64_t seed = 1;
};

/// First, median and last chip. Errors: errc::impact_value with the option.
[[nodiscard]] Outcome<Estimate> stop_answer(const StopOptions& options);

}  // namespace daymark::impact
