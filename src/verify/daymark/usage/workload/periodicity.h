// Finds the period of a series that oscillates regularly.
#pragma once

#include <optional>
#include <span>

namespace daymark::workload {

struct Periodicity {
  double period = 0;    ///< In samples.
  double strength = 0;  ///< Autocorrelation at that lag. 1 means an exact repetition.
};

/// Returns nothing if the series is constant or too short for three periods.
[[nodiscard]] std::optional<Periodicity> rhythm_of(std::span<const double> series);

}  // namespace daymark::workload
