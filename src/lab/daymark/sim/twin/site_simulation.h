// One hall of a fleet through the whole span.
#pragma once

#include "daymark/sim/twin/outcome.h"
#include "daymark/sim/twin/timeline.h"

namespace daymark::twin {

/// What a hall adds to the fleet's outcome.
struct SiteOutcome {
  HonestOutcome honest;
  std::vector<ChipOutcome> others;
  std::vector<LoadPoint> load;
  std::vector<Violation> breaches;
  std::uint64_t log_entries = 0;
  std::uint64_t governor_messages = 0;
};

/// Plays hall number `hall`, under the outages that all halls have. Depends on nothing else, so
/// that halls may be played in any order and side by side. Errors: errc::twin_stopped,
/// errc::twin_conduct, those of the parts.
[[nodiscard]] Outcome<SiteOutcome> play_hall(const TwinPlan& plan, std::uint64_t hall,
                                             std::span<const OutageState> outages,
                                             const RunOptions& options);

/// How many chips stand in a hall: the last one may have fewer.
[[nodiscard]] std::uint64_t chips_of(const TwinPlan& plan, std::uint64_t hall);
[[nodiscard]] std::uint64_t hall_count(const TwinPlan& plan);

}  // namespace daymark::twin
