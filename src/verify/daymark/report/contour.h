// Traces the outline of the area in which a sampled function is at most zero.
#pragma once

#include <cstddef>
#include <vector>

#include "daymark/report/svg.h"

namespace daymark::report {

/// Samples on a square grid, row by row.
struct SampleGrid {
  Pixel corner;     // The position of the first sample.
  double step = 1;  // The distance between neighbouring samples.
  std::size_t columns = 0;
  std::size_t rows = 0;
  std::vector<double> values;  // There are columns × rows of them.
};

/// Returns closed rings around the values that are at most zero, using marching squares with linear
/// interpolation. Everything outside the grid counts as positive, so every ring closes. Areas
/// smaller than one step may be missed, so use the result only for drawing.
[[nodiscard]] std::vector<std::vector<Pixel>> outline(const SampleGrid& grid);

}  // namespace daymark::report
