// The rhythm of a series: how far apart its swings are, if they come back regularly.
#pragma once

#include <optional>
#include <span>

namespace daymark::workload {

struct Periodicity {
  double period = 0;    ///< samples from one swing to the next
  double strength = 0;  ///< autocorrelation at that distance: 1 repeats exactly
};

/// None for a series that is constant, or too short to hold three swings.
[[nodiscard]] std::optional<Periodicity> rhythm_of(std::span<const double> series);

}  // namespace daymark::workload
