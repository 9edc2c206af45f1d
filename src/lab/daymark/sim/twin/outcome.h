// What came of a plan: what honest operators lost, what others gained, who noticed, what it took of
// the authority, and whether a rule was broken.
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

/// By what a chip is noticed. Each also comes from honest chips that fail: those are false alarms.
enum class Sign : std::uint8_t {
  silence,        ///< no request for Watch::missed_rounds renewals (the authority sees it)
  old_request,    ///< a request older than one that was taken: a copy, or a storage put back
  orders_behind,  ///< a request that states fewer orders than were public a round before
  outside,        ///< a beacon measured a round trip beyond the licence's fence
  absent,         ///< an inspector did not find it
  unrecorded      ///< an inspector found work that its records do not state
};
inline constexpr std::size_t sign_count = 6;
[[nodiscard]] std::string_view name_of(Sign sign);

/// A chip that did not stay in honest hands.
struct ChipOutcome {
  std::uint64_t chip = 0;  ///< its number in the fleet, from 0: `only` replays it
  std::string conduct;
  Millis begun;            ///< since the start of the span
  bool was_wrong = false;  ///< whether the conduct said from when on the chip should not work
  Millis wrong_from;       ///< since the start
  Millis worked_after;     ///< work under permits since then: what the attack gained
  bool stopped = false;    ///< no permit was left at the end of the span
  bool noticed = false;
  Millis noticed_after;       ///< from `wrong_from`, else from `begun`
  Sign sign = Sign::silence;  ///< the first that was seen
};

/// What honest operators paid. Chip hours, summed over all honest chips.
struct HonestOutcome {
  std::uint64_t chips = 0;
  double hours = 0;            ///< all of them, over the span
  double worked_hours = 0;     ///< under permits
  double broken_hours = 0;     ///< broken, moved or restarting: no rule's cost
  double refused_hours = 0;    ///< with power and without a permit: what the rules cost
  double suspended_hours = 0;  ///< the same of chips that an order named
  std::uint64_t lapsed = 0;    ///< chips that ever lapsed
  std::uint64_t failed = 0;    ///< broken for good
  std::uint64_t suspended = 0;
  std::array<std::uint64_t, sign_count> alarms{};  ///< raised in vain, one a chip and sign, by Sign
};

/// One step of the span, over all halls.
struct LoadPoint {
  Millis at;
  std::uint64_t working = 0;   ///< chips with a permit
  std::uint64_t requests = 0;  ///< that the authority took
  std::uint64_t leaves = 0;    ///< that it wrote
  std::uint64_t handed = 0;    ///< leaves fetched by hosts
  std::uint64_t sessions = 0;  ///< of beacons
};

enum class Rule : std::uint8_t {
  stops_in_time,    ///< nobody works beyond V+G after the last licence was issued
  slack_holds,      ///< no honest chip lapses while issuing is away for less than V-R+G
  ledger_proves,    ///< its records lead to the head that the chip states
  only_logged,      ///< every order that the chip took is in the log
  suspension_binds  ///< suspended chips don't work after their notice
};
inline constexpr std::size_t rule_count = 5;
[[nodiscard]] std::string_view name_of(Rule rule);

/// A broken rule. `daymark twin fleet … --only CHIP` with the same plan plays it again.
struct Violation {
  Rule rule = Rule::stops_in_time;
  std::uint64_t chip = 0;
  Millis at;
  std::string detail;
};

struct FleetOutcome {
  TwinPlan plan;
  HonestOutcome honest;
  std::vector<ChipOutcome> others;  ///< by chip
  std::vector<LoadPoint> load;      ///< by time
  std::vector<Violation> breaches;  ///< by chip; the first of each rule
  std::uint64_t log_entries = 0;
  std::uint64_t governor_messages = 0;
  bool ideal_signatures = false;
};

struct RunOptions {
  std::span<const BehaviourKind> conducts;  ///< all that the plan may name
  unsigned threads = 0;                     ///< 0: as many as there are cores
  std::stop_token stop;                     ///< asked for between two steps
  /// Chips finished so far; called from one thread at a time. May be empty.
  std::function<void(std::uint64_t chips)> progress;
};

/// Plays a plan in this process, by the signatures that it was linked with. Errors:
/// errc::twin_plan, errc::twin_stopped, and those of the parts, with the hall that they came from.
[[nodiscard]] Outcome<FleetOutcome> play(const TwinPlan& plan, const RunOptions& options);

// As JSON; members as in docs/design/simulation.md.
[[nodiscard]] std::string outcome_to_json(const FleetOutcome& outcome);
/// Errors: errc::json_malformed.
[[nodiscard]] Outcome<FleetOutcome> outcome_from_json(std::string_view text);

/// What the program beside answers: an outcome, or why there is none.
[[nodiscard]] std::string answer_to_json(const Outcome<FleetOutcome>& answer);
/// Errors: the one in the answer, errc::json_malformed.
[[nodiscard]] Outcome<FleetOutcome> answer_from_json(std::string_view text);

/// The same in the program beside this one, which has ideal signatures and knows all conducts of
/// the product. It ends with this process. Errors: errc::twin_program, errc::twin_stopped, and what
/// that program answers.
[[nodiscard]] Outcome<FleetOutcome> play_beside(const TwinPlan& plan, const std::stop_token& stop);

}  // namespace daymark::twin
