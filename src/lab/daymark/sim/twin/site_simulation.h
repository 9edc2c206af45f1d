// Simulates one site of a fleet from start to end.
#pragma once

#include "daymark/sim/twin/outcome.h"
#include "daymark/sim/twin/timeline.h"

namespace daymark::twin {

/// A site's contribution to the FleetOutcome.
struct SiteOutcome {
  HonestOutcome honest;
  std::vector<ChipOutcome> others;
  std::vector<LoadPoint> load;
  std::vector<Violation> breaches;
  std::uint64_t log_entries = 0;
  std::uint64_t governor_messages = 0;
};

/// Simulates site number `site` under the fleet-wide `outages`. Sites are independent, so they can
/// be simulated in any order and in parallel. Errors: errc::twin_stopped, errc::twin_conduct, and
/// those of the components.
[[nodiscard]] Outcome<SiteOutcome> simulate_site(const TwinPlan& plan, std::uint64_t site,
                                                 std::span<const OutageState> outages,
                                                 const RunOptions& options);

/// The number of chips at a site. The last site may have fewer than the others.
[[nodiscard]] std::uint64_t chips_of(const TwinPlan& plan, std::uint64_t site);
[[nodiscard]] std::uint64_t site_count(const TwinPlan& plan);

// Names from version 0.2.
[[nodiscard]] inline Outcome<SiteOutcome> play_hall(const TwinPlan& plan, std::uint64_t site,
                                                    std::span<const OutageState> outages,
                                                    const RunOptions& options) {
  return simulate_site(plan, site, outages, options);
}

[[nodiscard]] inline std::uint64_t hall_count(const TwinPlan& plan) {
  return site_count(plan);
}

}  // namespace daymark::twin
