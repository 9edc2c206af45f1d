// Whether what is asked with lies in its range.
#pragma once

namespace daymark::throughput {

/// No for what is no number.
[[nodiscard]] constexpr bool is_between(double value, double least, double most) {
  return value >= least && value <= most;
}

}  // namespace daymark::throughput
