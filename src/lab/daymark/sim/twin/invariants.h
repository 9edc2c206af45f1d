// Rules that must hold for every chip, whoever has it: what breaks one is a fault of the product or
// of the simulation, and is reported with the command that plays it again.
#pragma once

#include "daymark/sim/twin/chip_host.h"

namespace daymark::twin {

/// What the rules need to know of a chip beside its host.
struct InvariantState {
  bool honest = true;
  UnixMillis well_since;      ///< since when power and network have been there without a gap
  UnixMillis suspended_from;  ///< when an order binds that suspends it; 0: none does
  UnixMillis suspended_until;
  std::array<bool, rule_count> broken{};  ///< by Rule: each is reported once a chip
};

/// The fleet's servers, as far as rules depend on them.
struct Service {
  UnixMillis served_at;  ///< when licences were last issued and beacons told the time
};

/// Rules that are judged at each step; adds what is broken.
void judge_step(const ChipHost& chip, const SiteContext& ground, const Service& service,
                InvariantState& watched, std::vector<Violation>& out);

/// Rules that are judged once, at the end of the span.
void judge_end(const ChipHost& chip, const SiteContext& ground, InvariantState& watched,
               std::vector<Violation>& out);

}  // namespace daymark::twin
