// Charts the share of a fleet that still runs after licences are no longer issued.
#pragma once

#include <string>

#include "daymark/order/lapse.h"

namespace daymark::report {

/// Returns a self-contained SVG of 760 x 360 pixels that plots the share of running GPUs against
/// hours. It marks when the first, median and last GPU stops.
[[nodiscard]] std::string timing_chart(const order::LapseTimes& times);

}  // namespace daymark::report
