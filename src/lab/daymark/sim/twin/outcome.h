// The results of a simulation: the cost to honest operators, what attackers gained, how they were
// detected, the load on the servers, and any violated guarantees.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <span>
#include <stop_token>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/sim/twin/behaviour.h"
#include "daymark/sim/twin/plan.h"

namespace daymark::twin {

/// The signals by which monitoring detects a chip. Honest chips that fail raise the same signals,
/// which count as false alerts.
enum class Sign : std::uint8_t {
  silence,        ///< the authority got no request for Monitoring::missed_rounds renewals
  old_request,    ///< a request was older than an accepted one (a clone or a rollback)
  orders_behind,  ///< a request lacked orders that were published a renewal interval earlier
  outside,        ///< beacons measured a round trip beyond the licence's geofence
  absent,         ///< an inspector did not find the chip
  unrecorded      ///< an inspector found work that is missing from the usage records
};
inline constexpr std::size_t sign_count = 6;
[[nodiscard]] std::string_view name_of(Sign sign);

/// The result for a chip whose host is not honest.
struct ChipOutcome {
  std::uint64_t chip = 0;  ///< its index in the fleet; pass it as TwinPlan::only to replay
  std::string conduct;
  Millis begun;            ///< since the start of the simulation
  bool was_wrong = false;  ///< whether the behaviour called Host::mark_wrong
  Millis wrong_from;       ///< when it did, since the start of the simulation
  Millis worked_after;     ///< time worked under permits after that: the attacker's gain
  bool stopped = false;    ///< whether it had no permit at the end of the simulation
  bool noticed = false;
  Millis noticed_after;       ///< counted from `wrong_from` if set, otherwise from `begun`
  Sign sign = Sign::silence;  ///< the first signal that was seen
};

/// The cost to honest operators. Times are chip hours, summed over all honest chips.
struct HonestOutcome {
  std::uint64_t chips = 0;
  double hours = 0;            ///< total simulated time
  double worked_hours = 0;     ///< working under permits
  double broken_hours = 0;     ///< broken, being moved or restarting; not caused by a rule
  double refused_hours = 0;    ///< powered but without a permit; the cost of the rules
  double suspended_hours = 0;  ///< the same, for chips that a suspension named
  std::uint64_t lapsed = 0;    ///< chips whose licence lapsed at least once
  std::uint64_t failed = 0;    ///< chips that failed permanently
  std::uint64_t suspended = 0;
  std::array<std::uint64_t, sign_count> alarms{};  ///< false alerts by Sign, at most one per chip
};

/// The load during one step, summed over all sites.
struct LoadPoint {
  Millis at;
  std::uint64_t working = 0;   ///< chips with a permit
  std::uint64_t requests = 0;  ///< renewal requests that the authority accepted
  std::uint64_t leaves = 0;    ///< licence leaves that it wrote
  std::uint64_t handed = 0;    ///< leaves that hosts fetched
  std::uint64_t sessions = 0;  ///< beacon sessions
};

enum class Rule : std::uint8_t {
  stops_in_time,    ///< no chip works beyond validity plus grace after the last licence
  slack_holds,      ///< no honest chip lapses in an outage shorter than V-R+G (see RenewalTiming)
  ledger_proves,    ///< a chip's usage records match the ledger head that it reports
  only_logged,      ///< every order that a chip applied is in the log
  suspension_binds  ///< suspended chips do not work after the notice period
};
inline constexpr std::size_t rule_count = 5;
[[nodiscard]] std::string_view name_of(Rule rule);

/// A violated guarantee. `daymark simulate fleet … --only CHIP` with the same plan reproduces it.
struct Violation {
  Rule rule = Rule::stops_in_time;
  std::uint64_t chip = 0;
  Millis at;
  std::string detail;
};

struct FleetOutcome {
  TwinPlan plan;
  HonestOutcome honest;
  std::vector<ChipOutcome> others;  ///< chips with dishonest hosts, sorted by chip
  std::vector<LoadPoint> load;      ///< sorted by time
  std::vector<Violation> breaches;  ///< the first violation of each rule by each chip
  std::uint64_t log_entries = 0;
  std::uint64_t governor_messages = 0;
  bool ideal_signatures = false;
};

struct RunOptions {
  std::span<const BehaviourKind> conducts;  ///< the behaviours that the plan may name
  unsigned threads = 0;                     ///< 0 means one per core
  std::stop_token stop;                     ///< checked between steps
  /// Receives the number of chips finished so far, from one thread at a time. May be empty.
  std::function<void(std::uint64_t chips)> progress;
};

/// Runs a simulation in this process, with the signature functions that the program was linked
/// with. Errors: errc::twin_plan, errc::twin_stopped, and those of the components.
[[nodiscard]] Outcome<FleetOutcome> simulate(const TwinPlan& plan, const RunOptions& options);

// JSON encoding. The fields are described in docs/design/simulation.md.
[[nodiscard]] std::string outcome_to_json(const FleetOutcome& outcome);
/// Errors: errc::json_malformed.
[[nodiscard]] Outcome<FleetOutcome> outcome_from_json(std::string_view text);

/// Encodes the reply of `daymark-twin`, which is either an outcome or a failure.
[[nodiscard]] std::string answer_to_json(const Outcome<FleetOutcome>& answer);
/// Errors: the failure in the reply, or errc::json_malformed.
[[nodiscard]] Outcome<FleetOutcome> answer_from_json(std::string_view text);

/// Runs a simulation in `daymark-twin`, which must be in the same directory as this program. It
/// uses fast ideal signatures and knows all of Daymark's behaviours. The child process ends when
/// this process does. Errors: errc::twin_program, errc::twin_stopped, and those that the child
/// reports.
[[nodiscard]] Outcome<FleetOutcome> simulate_in_child(const TwinPlan& plan,
                                                      const std::stop_token& stop);

// Names from version 0.2.
[[nodiscard]] inline Outcome<FleetOutcome> play(const TwinPlan& plan, const RunOptions& options) {
  return simulate(plan, options);
}

[[nodiscard]] inline Outcome<FleetOutcome> play_beside(const TwinPlan& plan,
                                                       const std::stop_token& stop) {
  return simulate_in_child(plan, stop);
}

}  // namespace daymark::twin
