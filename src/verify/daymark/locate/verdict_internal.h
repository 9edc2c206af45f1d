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

/// The middle of the places that remain if as few operators as possible are at fault (at most
/// `faults`) and every answer travelled at most `slowdown` (0 to 1] times as fast as assumed;
/// without slowdown if that leaves no place. Leave one out over two sets of real delays, no
/// weighting by landmarks that was tried came nearer to the truth.
[[nodiscard]] std::optional<geo::LatLon> estimate(std::span<const geo::Disc> discs,
                                                  std::uint32_t faults, double slowdown);

}  // namespace daymark::locate
