// The reference model: what a GPU may do at a given time, and why.
//
// The model is written from the protocol and shares no logic with the governor, so that tests can
// compare the two. It has no clock, storage or cryptography, and it assumes that every order in the
// history has been verified.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "daymark/entitlement/history.h"

namespace daymark::entitlement {

enum class State : std::uint8_t { observing, licensed, grace, lapsed, suspended, released };

/// Why a GPU is not simply licensed.
enum class Cause : std::uint8_t {
  none,
  no_licence,
  no_time,
  licence_not_begun,
  licence_ended,
  allowance_used,
  geofence,
  denial,
  suspension,
  release,
};

struct Entitlement {
  State state = State::observing;
  Cause cause = Cause::none;
  /// The limits on its work, if it may work. The level is the higher of the licence's and the
  /// policy's.
  Terms terms;
  /// Announced lists of programs. What they add is permitted at once (PROTOCOL §2.4).
  std::set<std::uint64_t> added_lists;
  std::optional<std::set<std::uint64_t>> policy_programs;  ///< absent without a policy
  /// While a licence limits its work: the most that it may have left (PROTOCOL §14.1) or, before
  /// the third edition, what a licence adds to that.
  std::optional<std::uint64_t> allowance_cap;
  std::optional<std::uint64_t> allowance_added;

  std::set<std::uint64_t> orders;  ///< the suspensions and the policy that are in force

  [[nodiscard]] bool may_work() const {
    return state != State::lapsed && state != State::suspended;
  }

  friend bool operator==(const Entitlement&, const Entitlement&) = default;
};

/// An entitlement, and the time from which it holds.
struct Step {
  UnixMillis from;
  Entitlement entitlement;
  std::int64_t allowance_left = 0;  ///< in 10^12 operations at `from`; negative for an overdraft
};

/// What the GPU may do at `time`. Events that it received later are ignored.
[[nodiscard]] Step entitlement_at(const History& history, UnixMillis time);

/// The entitlement at `from`, followed by each change until `to`.
[[nodiscard]] std::vector<Step> entitlement_steps(const History& history, UnixMillis from,
                                                  UnixMillis to);

[[nodiscard]] std::string_view name_of(State state);
[[nodiscard]] std::string_view name_of(Cause cause);

}  // namespace daymark::entitlement
