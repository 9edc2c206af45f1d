// Runs the attacks of `daymark simulate attacks location` and `daymark simulate attacks stocktake`,
// and maps their results to entries of the threat model.
#pragma once

#include <vector>

#include "daymark/base/failure.h"
#include "daymark/locate/matrix.h"
#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

/// The results of the attacks, and how often honest chips were flagged in the same runs.
struct LocationResults {
  std::vector<AttackResult> attacks;
  std::vector<FalseAlarm> alarms;
};

/// Runs `trials` of each attack at each of five distances, using the delays in `matrix`. The same
/// arguments give the same results. Errors: those of redteam::attack_data.
[[nodiscard]] Outcome<LocationResults> attack_places(const locate::DelayMatrix& matrix,
                                                     std::uint64_t seed, std::size_t trials);

/// Simulates `runs` inventory audits of 96 accelerators at three sites.
[[nodiscard]] LocationResults attack_stocktakes(std::uint64_t seed, std::size_t runs);

}  // namespace daymark::threats
