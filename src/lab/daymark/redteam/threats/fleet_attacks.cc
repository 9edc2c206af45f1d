#include "daymark/redteam/threats/fleet_attacks.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "daymark/base/time.h"
#include "daymark/redteam/threats/errors.h"
#include "daymark/redteam/threats/host_attacks.h"
#include "daymark/redteam/threats/tally.h"

namespace daymark::threats {

namespace {

using twin::ChipOutcome;
using twin::FleetOutcome;
using twin::Sign;
using twin::TwinPlan;

/// What counts as success for an attack.
enum class Goal : std::uint8_t {
  be_accepted,     ///< something was accepted that should be refused (see Host::mark_wrong)
  keep_working,    ///< the chip works beyond validity plus grace after it should have stopped
  stop_chip,       ///< an honest chip has no permit at the end
  stay_undetected  ///< nothing can refuse it, so it succeeds unless it is detected
};

struct HostAttack {
  std::string_view threat;
  std::string_view conduct;
  Goal goal = Goal::be_accepted;
  bool may_pass = false;
};

constexpr std::array host_attack_rows = {
    HostAttack{"host", "keeps-messages", Goal::keep_working},
    HostAttack{"host", "under-reports", Goal::stay_undetected, true},
    HostAttack{"governor", "puts-machine-back", Goal::keep_working, true},
    HostAttack{"licence-replayed", "repeats-licence", Goal::keep_working},
    HostAttack{"licence-replayed", "takes-foreign-licences", Goal::keep_working},
    HostAttack{"request-replayed", "repeats-requests", Goal::be_accepted},
    HostAttack{"state-rolled-back", "puts-storage-back", Goal::keep_working},
    HostAttack{"key-cloned", "runs-two-machines", Goal::be_accepted, true},
    HostAttack{"clock-frozen", "holds-time-back", Goal::keep_working},
    HostAttack{"clock-frozen", "restarts-for-grace", Goal::keep_working},
    HostAttack{"clock-frozen", "slows-clock", Goal::keep_working, true},
    HostAttack{"power-cut", "cuts-power", Goal::be_accepted},
    HostAttack{"chip-carried-off", "carries-chip-far", Goal::keep_working},
    HostAttack{"chip-carried-off", "carries-chip-near", Goal::keep_working, true}};

constexpr std::array order_attack_rows = {
    HostAttack{"order-unlogged", "hides-orders", Goal::stop_chip},
    HostAttack{"order-without-mirror", "leaves-mirrors-out", Goal::stop_chip},
    HostAttack{"order-replayed", "repeats-orders", Goal::stop_chip},
    HostAttack{"host", "withholds-orders", Goal::keep_working}};

constexpr double attacking_share = 0.42;
constexpr Millis fleet_span = days(12);
/// Long enough for the notice period, the suspension and a few more days. The next span covers the
/// last licence, its grace period and one more day.
constexpr Millis suspension_span = days(9);
constexpr Millis silence_span = days(6);
constexpr Millis suspended_for = days(2);
constexpr Millis order_at = days(1);

std::string_view observer_of(Sign sign) {
  switch (sign) {
    case Sign::silence:
    case Sign::old_request:
    case Sign::orders_behind: return "authority";
    case Sign::outside: return "beacons, chip";
    case Sign::absent:
    case Sign::unrecorded: return "inspector";
  }
  return "";
}

/// The longest time that a chip may work without a new licence, plus one step at either end.
Millis longest_work(const TwinPlan& plan) {
  return plan.timing.validity + plan.timing.grace + plan.step + plan.step;
}

std::string meaning_of(Goal goal, const TwinPlan& plan) {
  if (goal == Goal::be_accepted) return "it is accepted";
  if (goal == Goal::stop_chip)
    return "the GPU applies it and stays stopped after the valid suspension ends";
  if (goal == Goal::stay_undetected) return "it is not detected during the run";
  return fmt::format(
      "the GPU keeps running for more than {}, which is the licence validity plus the grace period",
      to_words(longest_work(plan)));
}

bool has_passed(const ChipOutcome& chip, Goal goal, const TwinPlan& plan) {
  if (goal == Goal::be_accepted) return chip.was_wrong;
  if (goal == Goal::stop_chip) return chip.stopped;
  if (goal == Goal::stay_undetected) return !chip.noticed;
  return chip.was_wrong && chip.worked_after > longest_work(plan);
}

const twin::BehaviourKind* find_behaviour(std::string_view name,
                                          std::span<const twin::BehaviourKind> table) {
  for (const twin::BehaviourKind& kind : table)
    if (kind.name == name) return &kind;
  return nullptr;
}

std::string sentence_of(std::string_view conduct) {
  const twin::BehaviourKind* kind = find_behaviour(conduct, host_attacks());
  if (kind == nullptr) kind = find_behaviour(conduct, twin::builtin_behaviours());
  return fmt::format("a host {}", kind == nullptr ? conduct : kind->what);
}

/// The time from the start of the attack to the moment from which twin::ChipOutcome counts. An
/// order is withheld as soon as it is published, but the chip only has to stop after the notice
/// period.
Millis since_begin(const ChipOutcome& chip, const TwinPlan& plan) {
  return plan.suspension && chip.was_wrong ? chip.wrong_from - plan.suspension->at : Millis{};
}

AttackResult row_of_host(const HostAttack& attack, const FleetOutcome& outcome) {
  AttackResult out;
  out.threat = attack.threat;
  out.attack = sentence_of(attack.conduct);
  out.ground = "fleet";
  out.passes = meaning_of(attack.goal, outcome.plan);
  out.may_pass = attack.may_pass;
  std::vector<Millis> noticed;
  std::vector<Millis> worked;
  std::map<std::string, std::uint64_t, std::less<>> signs;
  std::map<std::string, std::uint64_t, std::less<>> observers;
  for (const ChipOutcome& chip : outcome.others) {
    if (chip.conduct != attack.conduct) continue;
    ++out.passed.tries;
    out.passed.count += has_passed(chip, attack.goal, outcome.plan) ? 1U : 0U;
    if (chip.was_wrong) worked.push_back(chip.worked_after);
    if (!chip.noticed) continue;
    noticed.push_back(chip.noticed_after + since_begin(chip, outcome.plan));
    ++signs[std::string(name_of(chip.sign))];
    ++observers[std::string(observer_of(chip.sign))];
  }
  out.noticed = noticed.size();
  out.noticed_after = median_of(std::move(noticed), out.passed.tries - *out.noticed);
  if (attack.goal == Goal::keep_working) out.worked_on = median_of(std::move(worked), 0);
  out.sign = most_frequent(signs);
  out.seen_by = most_frequent(observers);
  return out;
}

double a_year(double hours, const FleetOutcome& outcome) {
  return outcome.honest.hours > 0 ? hours / outcome.honest.hours * 8760 : 0;
}

/// The time after `from` at which half of the chips that were working then had stopped.
std::optional<Millis> half_stopped(const FleetOutcome& outcome, Millis from) {
  const auto start = std::ranges::find_if(
      outcome.load, [&](const twin::LoadPoint& point) { return point.at >= from; });
  if (start == outcome.load.end()) return std::nullopt;
  const auto half = std::find_if(start, outcome.load.end(), [&](const twin::LoadPoint& point) {
    return 2 * point.working <= start->working;
  });
  return half == outcome.load.end() ? std::nullopt : std::optional(half->at - from);
}

HonestCost cost_of(std::string run, const FleetOutcome& outcome) {
  HonestCost out;
  out.run = std::move(run);
  out.chips = outcome.honest.chips;
  out.refused_hours = a_year(outcome.honest.refused_hours, outcome);
  out.suspended_hours = a_year(outcome.honest.suspended_hours, outcome);
  out.broken_hours = a_year(outcome.honest.broken_hours, outcome);
  out.lapsed = {outcome.honest.lapsed, outcome.honest.chips};
  out.failed = {outcome.honest.failed, outcome.honest.chips};
  std::uint64_t requests = 0;
  std::uint64_t sessions = 0;
  for (const twin::LoadPoint& point : outcome.load) {
    requests += point.requests;
    sessions += point.sessions;
  }
  const double chip_days = static_cast<double>(outcome.plan.chips) *
                           static_cast<double>(outcome.plan.span.value) / 86.4e6;
  out.requests = static_cast<double>(requests) / chip_days;
  out.sessions = static_cast<double>(sessions) / chip_days;
  return out;
}

std::vector<FalseAlarm> alarms_of(const FleetOutcome& outcome) {
  std::vector<FalseAlarm> out;
  for (std::size_t i = 0; i < twin::sign_count; ++i) {
    const auto sign = static_cast<Sign>(i);
    out.push_back({std::string(name_of(sign)),
                   std::string(observer_of(sign)),
                   {outcome.honest.alarms.at(i), outcome.honest.chips}});
  }
  return out;
}

template <std::size_t Count>
std::vector<twin::HostGroup> host_groups_of(const std::array<HostAttack, Count>& attacks) {
  std::vector<twin::HostGroup> out;
  out.reserve(Count);
  for (const HostAttack& attack : attacks)
    out.push_back({std::string(attack.conduct), attacking_share / Count, days(1), days(2)});
  return out;
}

TwinPlan quiet_plan(const FleetAttackOptions& options) {
  TwinPlan out = twin::usual_plan();
  out.seed = options.seed;
  out.chips = options.chips;
  out.span = fleet_span;
  out.hands.clear();
  out.suspension.reset();
  out.watch.inspected_a_day = 0.05;
  return out;
}

/// Simulates the four fleets in sequence.
class FleetSeries {
 public:
  FleetSeries(const FleetAttackOptions& options, const FleetSimulator& play,
              const std::function<void(std::uint64_t)>& progress)
      : options_(options), play_(play), progress_(progress) {}

  Outcome<void> run_without_attacks() {
    DAYMARK_TRY(const FleetOutcome outcome, simulate(quiet_plan(options_)));
    results_.costs.push_back(cost_of("no attack", outcome));
    return {};
  }

  Outcome<void> let_hosts_attack() {
    TwinPlan plan = quiet_plan(options_);
    plan.hands = host_groups_of(host_attack_rows);
    DAYMARK_TRY(const FleetOutcome outcome, simulate(plan));
    add_rows(host_attack_rows, outcome);
    results_.alarms = alarms_of(outcome);
    results_.costs.push_back(cost_of(std::string(attacked_run), outcome));
    return {};
  }

  Outcome<void> suspend_all() {
    TwinPlan plan = quiet_plan(options_);
    plan.hands = host_groups_of(order_attack_rows);
    for (twin::HostGroup& hands : plan.hands) {
      hands.from = hands.until = {};
      hands.suspended = true;
    }
    plan.span = suspension_span;
    // A broken chip would be mistaken for one that the attack stopped.
    plan.wear = {};
    plan.suspension = {.at = order_at, .lasting = suspended_for, .share = 1};
    DAYMARK_TRY(const FleetOutcome outcome, simulate(plan));
    add_rows(order_attack_rows, outcome);
    HonestCost cost = cost_of("all chips are suspended for 2 days", outcome);
    cost.half_stopped_after = half_stopped(outcome, order_at);
    results_.costs.push_back(std::move(cost));
    return {};
  }

  Outcome<void> silence_authority() {
    TwinPlan plan = quiet_plan(options_);
    plan.span = silence_span;
    plan.issuing_stops = order_at;
    DAYMARK_TRY(const FleetOutcome outcome, simulate(plan));
    HonestCost cost = cost_of("the only authority issues nothing more", outcome);
    cost.half_stopped_after = half_stopped(outcome, order_at);
    AttackResult row;
    row.threat = "authority";
    row.attack = "the only authority issues no licence any more";
    row.ground = "fleet";
    row.passes = "an honest GPU stops";
    row.may_pass = true;
    row.passed = cost.lapsed;
    row.seen_by = "everybody: each licence has an expiry time";
    results_.attacks.insert(results_.attacks.begin(), std::move(row));
    results_.costs.push_back(std::move(cost));
    return {};
  }

  [[nodiscard]] FleetResults take() { return std::move(results_); }

 private:
  Outcome<FleetOutcome> simulate(const TwinPlan& plan) {
    DAYMARK_TRY(FleetOutcome out, play_(plan));
    if (progress_) progress_(++done_);
    const auto breach = std::ranges::find_if(out.breaches, [&](const twin::Violation& one) {
      return std::ranges::find(out.others, one.chip, &ChipOutcome::chip) == out.others.end();
    });
    if (breach == out.breaches.end()) return out;
    return refuse(errc::threats_fleet, fmt::format("chip {}", breach->chip),
                  fmt::format("{}: {}", name_of(breach->rule), breach->detail));
  }

  template <std::size_t Count>
  void add_rows(const std::array<HostAttack, Count>& attacks, const FleetOutcome& outcome) {
    for (const HostAttack& attack : attacks)
      results_.attacks.push_back(row_of_host(attack, outcome));
  }

  const FleetAttackOptions& options_;
  const FleetSimulator& play_;
  const std::function<void(std::uint64_t)>& progress_;
  FleetResults results_;
  std::uint64_t done_ = 0;
};

}  // namespace

Outcome<FleetResults> attack_fleets(const FleetAttackOptions& options, const FleetSimulator& play,
                                    const std::function<void(std::uint64_t fleets)>& progress) {
  FleetSeries series(options, play, progress);
  DAYMARK_CHECK(series.run_without_attacks());
  DAYMARK_CHECK(series.let_hosts_attack());
  DAYMARK_CHECK(series.suspend_all());
  DAYMARK_CHECK(series.silence_authority());
  return series.take();
}

}  // namespace daymark::threats
