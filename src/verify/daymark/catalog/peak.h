// Looks up a chip's peak dense BF16 performance, by its id ("h20-sxm") or by the name that its
// driver reports ("NVIDIA H20").
#pragma once

#include <string>

#include "daymark/catalog/catalog.h"

namespace daymark::catalog {

/// In 10^12 operations per second. Returns nothing if the chip or its peak is unknown.
[[nodiscard]] Figure find_peak(const Catalog& known, const std::string& name);

struct PeakBound {
  double tera_ops = 0;
  double clock_mhz = 0;  ///< The clock at which the peak is reached; 0 if it is unknown.
};

/// An unknown chip gets the highest peak in the catalogue, so that an upper bound on its compute is
/// never too low.
[[nodiscard]] PeakBound peak_or_highest(const Catalog& known, const std::string& name);

}  // namespace daymark::catalog
