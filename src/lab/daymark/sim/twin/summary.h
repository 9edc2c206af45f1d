// Presents the outcome of a simulation as text and as a plot over time.
#pragma once

#include <string>
#include <vector>

#include "daymark/report/plot.h"
#include "daymark/sim/twin/outcome.h"

namespace daymark::twin {

/// The results of all chips with one behaviour.
struct BehaviourSummary {
  std::string conduct;
  std::uint64_t chips = 0;
  std::uint64_t wrong = 0;    ///< chips that reached the point where they should stop working
  std::uint64_t stopped = 0;  ///< how many of those had no permit at the end
  Millis worked_median;       ///< how long they worked after that point
  Millis worked_most;
  std::uint64_t noticed = 0;
  Millis noticed_median;            ///< time to detection; negative if it came before that point
  Sign usual_sign = Sign::silence;  ///< the most frequent signal
};

/// Returns one summary per behaviour, sorted by name.
[[nodiscard]] std::vector<BehaviourSummary> summarize(const std::vector<ChipOutcome>& others);

/// `replay` is the command that ran the simulation, without `--only`.
[[nodiscard]] std::string to_text(const FleetOutcome& outcome, const std::string& replay);

/// Plots the number of working chips and the server load against time.
[[nodiscard]] report::Plot load_plot(const FleetOutcome& outcome);

}  // namespace daymark::twin
