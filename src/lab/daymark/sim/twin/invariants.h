// Guarantees that must hold for every chip, whoever controls it. A violation is a bug in Daymark or
// in the simulation, and is reported with the command that reproduces it.
#pragma once

#include "daymark/sim/twin/chip_host.h"

namespace daymark::twin {

/// The per-chip state that the checks need in addition to the ChipHost.
struct InvariantState {
  bool honest = true;
  UnixMillis well_since;      ///< since when it has had power and network without a gap
  UnixMillis suspended_from;  ///< when its suspension takes effect; 0 if it has none
  UnixMillis suspended_until;
  std::array<bool, rule_count> broken{};  ///< by Rule, so that each is reported only once
};

/// The state of the servers that the checks need.
struct Service {
  UnixMillis served_at;  ///< when licences and the beacons' time were last both available
};

/// Checks the guarantees that apply at every step, and appends violations to `out`.
void check_step(const ChipHost& chip, const SiteContext& context, const Service& service,
                InvariantState& state, std::vector<Violation>& out);

/// Checks the guarantees that apply at the end of the simulation.
void check_end(const ChipHost& chip, const SiteContext& context, InvariantState& state,
               std::vector<Violation>& out);

// Names from version 0.2.
inline void judge_step(const ChipHost& chip, const SiteContext& context, const Service& service,
                       InvariantState& state, std::vector<Violation>& out) {
  check_step(chip, context, service, state, out);
}

inline void judge_end(const ChipHost& chip, const SiteContext& context, InvariantState& state,
                      std::vector<Violation>& out) {
  check_end(chip, context, state, out);
}

}  // namespace daymark::twin
