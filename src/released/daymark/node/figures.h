// This header moved to daymark/node/metrics.h.
#pragma once

#include "daymark/node/metrics.h"

namespace daymark::node {

using ChipFigures = ChipMetrics;

[[nodiscard]] inline std::string accelerator_figures(std::span<const ChipMetrics> chips,
                                                     const std::string& host) {
  return accelerator_metrics(chips, host);
}

}  // namespace daymark::node
