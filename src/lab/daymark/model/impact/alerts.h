// Estimates the alerts about unresponsive GPUs, and how many of them are caused by lost messages or
// hardware failures.
#pragma once

#include <cstdint>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/model/impact/estimate.h"

namespace daymark::impact {

struct AlertOptions {
  double chips = 10'000;
  Millis renewal = hours(6);     ///< Time between two check-ins of a GPU.
  double loss = 0.01;            ///< Probability that a check-in fails, independently of others.
  double misses = 3;             ///< Consecutive missed check-ins that trigger an alert.
  double yearly_failures = 0;    ///< Fraction of GPUs that fail per year.
  double yearly_diversions = 0;  ///< Number of GPUs diverted per year.
  std::uint64_t seed = 1;
};

/// Errors: errc::impact_value, which names the option.
[[nodiscard]] Outcome<Estimate> alarms_answer(const AlertOptions& options);

}  // namespace daymark::impact
