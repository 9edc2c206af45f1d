// Alarms about silent chips, and how many of them are only lost messages or broken chips.
#pragma once

#include <cstdint>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/model/impact/estimate.h"

namespace daymark::impact {

struct AlertOptions {
  double chips = 10'000;
  Millis renewal = hours(6);     ///< from one check-in of a chip to the next
  double loss = 0.01;            ///< share of check-ins that fail, apart from each other
  double misses = 3;             ///< missed check-ins in a row that raise an alarm
  double yearly_failures = 0;    ///< share of chips that break in a year
  double yearly_diversions = 0;  ///< chips that are diverted in a year
  std::uint64_t seed = 1;
};

/// Errors: errc::impact_value with the option.
[[nodiscard]] Outcome<Estimate> alarms_answer(const AlertOptions& options);

}  // namespace daymark::impact
