// Small plans for tests: they run with real signatures, so a few chips for a few days.
#pragma once

#include "daymark/sim/twin/outcome.h"

namespace daymark::twin::testing {

/// Nothing fails, and everybody is honest.
[[nodiscard]] inline TwinPlan calm_plan(std::uint64_t chips, Millis span) {
  TwinPlan out;
  out.chips = chips;
  out.chips_a_hall = 8;
  out.span = span;
  return out;
}

}  // namespace daymark::twin::testing
