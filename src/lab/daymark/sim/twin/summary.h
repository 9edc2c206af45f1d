// The outcome of a fleet for people: in words, and as a plot over time.
#pragma once

#include <string>
#include <vector>

#include "daymark/report/plot.h"
#include "daymark/sim/twin/outcome.h"

namespace daymark::twin {

/// All chips of one conduct.
struct BehaviourSummary {
  std::string conduct;
  std::uint64_t chips = 0;
  std::uint64_t wrong = 0;    ///< those that came to the point where they should not work
  std::uint64_t stopped = 0;  ///< of these, without a permit at the end
  Millis worked_median;       ///< of these: work after that point
  Millis worked_most;
  std::uint64_t noticed = 0;
  Millis noticed_median;            ///< of those that were; negative: before that point
  Sign usual_sign = Sign::silence;  ///< by which most were
};

/// By name.
[[nodiscard]] std::vector<BehaviourSummary> summarize(const std::vector<ChipOutcome>& others);

/// `replay` is the command that played it, without `--only`.
[[nodiscard]] std::string to_text(const FleetOutcome& outcome, const std::string& replay);

/// Chips at work and what servers had to do, by the hours of the span.
[[nodiscard]] report::Plot load_plot(const FleetOutcome& outcome);

}  // namespace daymark::twin
