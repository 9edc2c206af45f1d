// Small plans for tests. Tests use real signatures, so keep them to a few chips and a few days.
#pragma once

#include "daymark/sim/twin/outcome.h"

namespace daymark::twin::testing {

/// A plan without failures or dishonest hosts.
[[nodiscard]] inline TwinPlan calm_plan(std::uint64_t chips, Millis span) {
  TwinPlan out;
  out.chips = chips;
  out.chips_a_hall = 8;
  out.span = span;
  return out;
}

}  // namespace daymark::twin::testing
