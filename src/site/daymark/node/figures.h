// What is read from accelerators as figures for Prometheus, by the names of DCGM's exporter:
// dashboards made for it work.
#pragma once

#include <span>
#include <string>

#include "daymark/agent/live_meter.h"

namespace daymark::node {

/// One chip as it was seen last.
struct ChipMetrics {
  std::string name;                           ///< "gpu0", of the installation
  std::optional<agent::ChipReading> reading;  ///< none where the accelerator does not answer
};

/// The beginning of a page, which other families and the end must follow. What an accelerator does
/// not tell has no sample.
[[nodiscard]] std::string accelerator_figures(std::span<const ChipMetrics> chips,
                                              const std::string& host);

// Names from version 0.2.
using ChipFigures = ChipMetrics;

}  // namespace daymark::node
