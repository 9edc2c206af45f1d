// The discs of measurements, and the location estimate. The estimate is for display and never
// decides a verdict.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/geo/region.h"
#include "daymark/locate/verdict.h"

namespace daymark::locate {

/// One disc per measurement, in their order; equal operator names give equal operator numbers.
/// Errors: errc::locate_delay for a round trip that is no positive number.
[[nodiscard]] Outcome<std::vector<geo::Disc>> discs_for(std::span<const Measurement> measurements,
                                                        const Question& question);

/// Returns the centre of the region that remains if as few operators as possible are faulty (at
/// most `faults`), and signals travel at `slowdown` (0 to 1] times the assumed speed. If that
/// region is empty, the full speed is used. In leave-one-out tests on two real data sets, no
/// weighting of landmarks was more accurate.
[[nodiscard]] std::optional<geo::LatLon> estimate(std::span<const geo::Disc> discs,
                                                  std::uint32_t faults, double slowdown);

}  // namespace daymark::locate
