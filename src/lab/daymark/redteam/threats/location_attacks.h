// Claims of wrong places and cheats at stocktakes, as `daymark redteam location` and `stocktake`
// play them, in rows of the threat model.
#pragma once

#include <vector>

#include "daymark/base/failure.h"
#include "daymark/locate/matrix.h"
#include "daymark/redteam/threats/report.h"

namespace daymark::threats {

/// How often honest chips and accelerators were accused meanwhile.
struct LocationResults {
  std::vector<AttackResult> attacks;
  std::vector<FalseAlarm> alarms;
};

/// `trials` of each attack at each of five distances over the delays of `matrix`. The same
/// arguments give the same rows. Errors: those of redteam::attack_data.
[[nodiscard]] Outcome<LocationResults> attack_places(const locate::DelayMatrix& matrix,
                                                     std::uint64_t seed, std::size_t trials);

/// Stocktakes of 96 accelerators in three halls, `runs` times.
[[nodiscard]] LocationResults attack_stocktakes(std::uint64_t seed, std::size_t runs);

}  // namespace daymark::threats
