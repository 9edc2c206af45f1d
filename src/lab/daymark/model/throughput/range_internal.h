// A range check for input values.
#pragma once

namespace daymark::throughput {

/// Returns false for NaN.
[[nodiscard]] constexpr bool is_between(double value, double least, double most) {
  return value >= least && value <= most;
}

}  // namespace daymark::throughput
