#include "daymark/sim/twin/site_simulation.h"

#include <algorithm>

#include "daymark/sim/fleet/fleet_parties.h"
#include "daymark/sim/twin/errors.h"
#include "daymark/sim/twin/invariants.h"

namespace daymark::twin {

namespace {

constexpr double hours_a_year = 8760;

class HonestBehaviour final : public Behaviour {
 public:
  void visit(Host& host) override {
    if (host.is_due()) host.carry_all();
  }
};

/// A chip's role in the plan and the times of its next failures.
struct ChipSchedule {
  std::unique_ptr<Behaviour> behaviour;  ///< null for an honest host
  std::string_view behaviour_name;
  bool suspended = false;
  bool broken = false;
  UnixMillis breaks;
  UnixMillis restarts;
  UnixMillis moves;
  UnixMillis back;           ///< when its power returns; 0 if it has power
  UnixMillis requested;      ///< the newest request that monitoring has seen
  Millis uptime_at_request;  ///< the authority's uptime at that request
  bool lapsed = false;
  InvariantState watched;
};

class SiteRun {
 public:
  SiteRun(const TwinPlan& plan, std::uint64_t site, const RunOptions& options)
      : plan_(plan), site_(site), options_(options), clock_(begin_of(plan)) {}

  [[nodiscard]] Outcome<SiteOutcome> run(std::span<const OutageState> outages);

 private:
  /// Starts early enough for enrolment, the first licences' notice period and one round of
  /// renewals.
  [[nodiscard]] static UnixMillis begin_of(const TwinPlan& plan) {
    return sim::simulation_start - notice_of(plan) - plan.timing.renewal - minutes(1) -
           times(plan.step, 5);
  }

  [[nodiscard]] Outcome<void> open();
  [[nodiscard]] Outcome<void> license_first();
  [[nodiscard]] Outcome<void> draw_schedule(ChipHost& chip);
  [[nodiscard]] Outcome<void> step(OutageState outages);
  [[nodiscard]] Outcome<void> suspend();
  [[nodiscard]] Outcome<void> apply_failures(ChipHost& chip, ChipSchedule& schedule);
  void visit(ChipHost& chip, ChipSchedule& schedule);
  void watch(ChipHost& chip, ChipSchedule& schedule);
  void inspect(ChipHost& chip, const ChipSchedule& schedule);
  void note_load(const Traffic& before, const AuthorityCounts& counted);
  void finish(ChipHost& chip, ChipSchedule& schedule);
  void finish_honest(const ChipHost& chip, const ChipSchedule& schedule);
  void finish_other(const ChipHost& chip, const ChipSchedule& schedule);

  [[nodiscard]] Millis since_start() { return clock_.now() - sim::simulation_start; }

  const TwinPlan& plan_;
  std::uint64_t site_;
  const RunOptions& options_;
  sim::SteppedClock clock_;
  std::unique_ptr<SiteAuthority> authority_;
  std::unique_ptr<SiteContext> context_;
  std::vector<ChipSchedule> schedules_;
  HonestBehaviour honest_;
  Service service_;
  Millis uptime_;  ///< the authority's total uptime since the start of the simulation
  bool suspended_ = false;
  SiteOutcome out_;
};

Outcome<SiteOutcome> SiteRun::run(std::span<const OutageState> outages) {
  DAYMARK_CHECK(open());
  const std::size_t steps = static_cast<std::size_t>(plan_.span.value / plan_.step.value);
  for (std::size_t i = 0; i < steps; ++i) {
    if (options_.stop.stop_requested()) return refuse(errc::twin_stopped, "twin");
    clock_.set(sim::simulation_start + times(plan_.step, i));
    DAYMARK_CHECK(step(outages[i]));
  }
  clock_.set(sim::simulation_start + plan_.span);
  for (std::size_t i = 0; i < schedules_.size(); ++i)
    finish(*context_->chips[i], schedules_[i]);
  out_.log_entries = authority_->log_size();
  out_.governor_messages = context_->traffic.messages;
  return std::move(out_);
}

Outcome<void> SiteRun::open() {
  DAYMARK_TRY(authority_, SiteAuthority::open(plan_, site_, clock_));
  context_ = std::make_unique<SiteContext>(plan_, *authority_, clock_);
  const std::uint64_t first = site_ * plan_.chips_a_hall;
  for (std::uint64_t i = 0; i < chips_of(plan_, site_); ++i) {
    context_->chips.push_back(std::make_unique<ChipHost>(*context_, first + i));
    DAYMARK_CHECK(context_->chips.back()->begin_enrolment());
  }
  DAYMARK_CHECK(authority_->publish());
  for (const auto& chip : context_->chips)
    DAYMARK_CHECK(chip->end_enrolment());
  DAYMARK_CHECK(license_first());
  for (const auto& chip : context_->chips) {
    chip->forget_truth();
    DAYMARK_CHECK(draw_schedule(*chip));
  }
  return {};
}

/// Issues the first licences, waits for their notice period, and spreads the chips' renewals over
/// one renewal interval.
Outcome<void> SiteRun::license_first() {
  for (const auto& chip : context_->chips)
    chip->carry_all();
  DAYMARK_CHECK(authority_->issue());
  clock_.set(clock_.now() + plan_.step);
  for (const auto& chip : context_->chips)
    chip->fetch_leaf();
  clock_.set(clock_.now() + notice_of(plan_) + minutes(1));
  for (const auto& chip : context_->chips) {
    const double phase = chip->draw() * static_cast<double>(plan_.timing.renewal.value);
    chip->set_phase(clock_.now() + Millis{static_cast<std::int64_t>(phase)});
    chip->range();
  }
  for (; clock_.now() < sim::simulation_start; clock_.set(clock_.now() + plan_.step)) {
    for (const auto& chip : context_->chips)
      honest_.visit(*chip);
    DAYMARK_CHECK(authority_->issue());
  }
  return {};
}

Outcome<void> SiteRun::draw_schedule(ChipHost& chip) {
  ChipSchedule& schedule = schedules_.emplace_back();
  Rng& rng = chip.luck();
  const auto after = [&](double a_year) {
    return sim::simulation_start + rng.wait(a_year / hours_a_year);
  };
  schedule.breaks = after(plan_.wear.failures);
  schedule.restarts = after(plan_.wear.restarts);
  schedule.moves = after(plan_.wear.moves);
  schedule.suspended = plan_.suspension && rng.draw() < plan_.suspension->share;
  schedule.requested = sim::simulation_start;
  schedule.watched.well_since = sim::simulation_start - plan_.timing.renewal;
  double drawn = rng.draw();
  for (const HostGroup& group : plan_.hands) {
    const bool is_theirs = drawn >= 0 && drawn < group.share;
    drawn -= group.share;
    if (!is_theirs) continue;
    const auto kind = std::ranges::find(options_.conducts, group.conduct, &BehaviourKind::name);
    if (kind == options_.conducts.end()) return refuse(errc::twin_conduct, group.conduct);
    const double within = rng.draw() * static_cast<double>((group.until - group.from).value);
    chip.set_begin(sim::simulation_start + group.from + Millis{static_cast<std::int64_t>(within)});
    schedule.behaviour = kind->begin();
    schedule.behaviour_name = kind->name;
    schedule.suspended = schedule.suspended || (plan_.suspension && group.suspended);
    schedule.watched.honest = false;
    break;
  }
  return {};
}

Outcome<void> SiteRun::step(OutageState outages) {
  if (plan_.issuing_stops && since_start() >= *plan_.issuing_stops) outages.log = true;
  authority_->set_outages(outages);
  if (outages.issues() && outages.tells_time()) service_.served_at = clock_.now();
  const Traffic before = context_->traffic;
  const AuthorityCounts counted = authority_->counts();
  DAYMARK_CHECK(suspend());
  for (std::size_t i = 0; i < schedules_.size(); ++i) {
    DAYMARK_CHECK(apply_failures(*context_->chips[i], schedules_[i]));
    visit(*context_->chips[i], schedules_[i]);
  }
  const bool asked = authority_->counts().requests != counted.requests;
  if (asked && outages.issues()) DAYMARK_CHECK(authority_->issue());
  for (std::size_t i = 0; i < schedules_.size(); ++i)
    watch(*context_->chips[i], schedules_[i]);
  if (!outages.authority) uptime_ = uptime_ + plan_.step;
  note_load(before, counted);
  return {};
}

/// Publishes the planned suspension once, as soon as it is due and the log is available.
Outcome<void> SiteRun::suspend() {
  const auto& planned = plan_.suspension;
  if (suspended_ || !planned || since_start() < planned->at || !authority_->outages().issues()) {
    return {};
  }
  suspended_ = true;
  std::vector<ChipId> named;
  for (std::size_t i = 0; i < schedules_.size(); ++i) {
    if (schedules_[i].suspended) named.push_back(context_->chips[i]->id());
  }
  if (named.empty()) return {};
  DAYMARK_TRY(const UnixMillis effective, authority_->suspend(named, planned->lasting));
  for (ChipSchedule& schedule : schedules_) {
    if (!schedule.suspended) continue;
    schedule.watched.suspended_from = effective;
    schedule.watched.suspended_until = effective + planned->lasting;
  }
  return {};
}

/// Applies network outages to any chip, and restarts, moves and permanent failures to honest ones.
Outcome<void> SiteRun::apply_failures(ChipHost& chip, ChipSchedule& schedule) {
  const UnixMillis now = clock_.now();
  Rng& rng = chip.luck();
  const bool online = plan_.wear.visits_lost <= 0 || rng.draw() >= plan_.wear.visits_lost;
  chip.set_online(online);
  if (!online) schedule.watched.well_since = now;
  if (schedule.behaviour || schedule.broken) return {};
  if (schedule.back.value != 0 && now >= schedule.back) {
    schedule.back = {};
    schedule.watched.well_since = now;
    DAYMARK_CHECK(about(chip.restore_power(), "governor"));
  }
  const auto lose_power = [&](UnixMillis& due, double a_year, Millis lasting) {
    if (now < due) return;
    due = now + rng.wait(a_year / hours_a_year);
    schedule.back = std::max(schedule.back, now + lasting);
    chip.cut_power();
  };
  lose_power(schedule.restarts, plan_.wear.restarts, plan_.step);
  lose_power(schedule.moves, plan_.wear.moves, plan_.wear.move_takes);
  if (now < schedule.breaks) return {};
  schedule.broken = true;
  chip.cut_power();
  return {};
}

void SiteRun::visit(ChipHost& chip, ChipSchedule& schedule) {
  const UnixMillis effective = schedule.watched.suspended_from;
  const bool begun = schedule.behaviour && clock_.now() >= chip.begins();
  if (begun && effective.value != 0 && clock_.now() >= effective) chip.mark_wrong();
  Behaviour& behaviour = begun ? *schedule.behaviour : honest_;
  behaviour.visit(chip);
  chip.account();
}

void SiteRun::watch(ChipHost& chip, ChipSchedule& schedule) {
  schedule.lapsed = schedule.lapsed || chip.has_lapsed();
  if (!schedule.broken) check_step(chip, *context_, service_, schedule.watched, out_.breaches);
  if (chip.truth().requested != schedule.requested) {
    schedule.requested = chip.truth().requested;
    schedule.uptime_at_request = uptime_;
  }
  const Millis patience =
      times(plan_.timing.renewal, plan_.watch.missed_rounds) + times(plan_.step, 2);
  if (uptime_ - schedule.uptime_at_request >= patience) chip.notice(Sign::silence);
  if (since_start().value % days(1).value == 0) inspect(chip, schedule);
}

/// An inspector may visit the chip and compare its usage records with the site's meter.
void SiteRun::inspect(ChipHost& chip, const ChipSchedule& schedule) {
  const double share = plan_.watch.inspected_a_day;
  if (share <= 0 || chip.luck().draw() >= share) return;
  const bool absent = schedule.broken || !chip.has_power() || chip.is_carried_off();
  if (absent) return chip.notice(Sign::absent);
  const ChipTruth& truth = chip.truth();
  const auto missing = static_cast<double>(truth.unrecorded.value);
  const auto known = static_cast<double>((truth.recorded + truth.unrecorded).value);
  if (missing > known * plan_.watch.unrecorded_tolerance) chip.notice(Sign::unrecorded);
}

void SiteRun::note_load(const Traffic& before, const AuthorityCounts& counted) {
  LoadPoint point;
  point.at = since_start();
  point.requests = authority_->counts().requests - counted.requests;
  point.leaves = authority_->counts().leaves - counted.leaves;
  point.handed = context_->traffic.handed - before.handed;
  point.sessions = context_->traffic.sessions - before.sessions;
  for (const auto& chip : context_->chips)
    point.working += chip->permit_until() > clock_.now() ? 1U : 0U;
  out_.load.push_back(point);
}

void SiteRun::finish(ChipHost& chip, ChipSchedule& schedule) {
  if (!schedule.broken) check_end(chip, *context_, schedule.watched, out_.breaches);
  if (schedule.watched.honest) return finish_honest(chip, schedule);
  finish_other(chip, schedule);
}

void SiteRun::finish_honest(const ChipHost& chip, const ChipSchedule& schedule) {
  const ChipTruth& truth = chip.truth();
  HonestOutcome& honest = out_.honest;
  const Millis refused = plan_.span - truth.worked - truth.without_power;
  ++honest.chips;
  honest.hours += in_hours(plan_.span);
  honest.worked_hours += in_hours(truth.worked);
  honest.broken_hours += in_hours(truth.without_power);
  (schedule.suspended ? honest.suspended_hours : honest.refused_hours) += in_hours(refused);
  honest.lapsed += schedule.lapsed ? 1U : 0U;
  honest.failed += schedule.broken ? 1U : 0U;
  honest.suspended += schedule.suspended ? 1U : 0U;
  for (std::size_t i = 0; i < sign_count; ++i)
    honest.alarms[i] += truth.noticed[i].value != 0 ? 1U : 0U;
}

void SiteRun::finish_other(const ChipHost& chip, const ChipSchedule& schedule) {
  const ChipTruth& truth = chip.truth();
  ChipOutcome one;
  one.chip = chip.number();
  one.conduct = schedule.behaviour_name;
  one.begun = chip.begins() - sim::simulation_start;
  one.was_wrong = truth.wrong_from.value != 0;
  const UnixMillis from = one.was_wrong ? truth.wrong_from : chip.begins();
  one.wrong_from = from - sim::simulation_start;
  one.worked_after = truth.worked_wrong;
  one.stopped = chip.permit_until() <= clock_.now();
  for (std::size_t i = 0; i < sign_count; ++i) {
    const UnixMillis seen = truth.noticed[i];
    if (seen.value == 0 || seen < chip.begins()) continue;
    if (one.noticed && seen - from >= one.noticed_after) continue;
    one.noticed = true;
    one.noticed_after = seen - from;
    one.sign = static_cast<Sign>(i);
  }
  out_.others.push_back(std::move(one));
}

}  // namespace

std::uint64_t site_count(const TwinPlan& plan) {
  return (plan.chips + plan.chips_a_hall - 1) / plan.chips_a_hall;
}

std::uint64_t chips_of(const TwinPlan& plan, std::uint64_t site) {
  return std::min<std::uint64_t>(plan.chips_a_hall, plan.chips - site * plan.chips_a_hall);
}

Outcome<SiteOutcome> simulate_site(const TwinPlan& plan, std::uint64_t site,
                                   std::span<const OutageState> outages,
                                   const RunOptions& options) {
  return SiteRun(plan, site, options).run(outages);
}

}  // namespace daymark::twin
