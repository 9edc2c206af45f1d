// The denials of the third edition (PROTOCOL §14.5), as plain functions over the state.
#pragma once

#include "daymark/governor/restrictions.h"

namespace daymark::governor {

/// Adds a denial and records its reason for the status. Returns false if a finding that was decided
/// no earlier has been taken, or a restoration has lifted it in advance.
bool add_denial(State& state, const DenialPeriod& denial, std::string_view reason);

/// When the denial that stops the chip now ends, with the renewals that continue it; 0 if none
/// does.
[[nodiscard]] UnixMillis denied_until(const State& state, const ClockReading& clock);

/// The announced denial that starts first, or null.
[[nodiscard]] const DenialPeriod* next_denial(const State& state, const ClockReading& clock);

[[nodiscard]] bool has_denial(const State& state);

/// Returns true if it removed any denial.
template <class Predicate>
bool remove_denials(State& state, Predicate is_removed) {
  bool has_removed = false;
  for (DenialPeriod& denial : state.third.denials) {
    if (!denial.held || !is_removed(denial)) continue;
    denial = {};
    has_removed = true;
  }
  if (has_removed && !has_denial(state)) state.denial = {};
  return has_removed;
}

}  // namespace daymark::governor
