// How the readings of a card follow from those of its dies or partitions.
#pragma once

#include <algorithm>

#include "daymark/usage/telemetry/telemetry.h"

namespace daymark::usage {

/// Every die reports the power and energy of the whole card, or zero, or nothing. The maximum
/// counts them once in all three cases. The card is as busy as its busiest die.
inline void add_die(const Sample& die, Sample& card) {
  card.watts = std::max(card.watts, die.watts);
  card.energy_joules = std::max(card.energy_joules, die.energy_joules);
  card.busy = std::max(card.busy, die.busy);
  card.clock_mhz = std::max(card.clock_mhz, die.clock_mhz);
  card.memory_busy = std::max(card.memory_busy, die.memory_busy);
}

}  // namespace daymark::usage
