#include "daymark/sim/twin/site_simulation.h"

#include <algorithm>

#include "daymark/sim/twin/errors.h"
#include "daymark/sim/twin/invariants.h"

namespace daymark::twin {

namespace {

constexpr UnixMillis span_start{1'803'859'200'000};
constexpr double hours_a_year = 8760;

class HonestConduct final : public Behaviour {
 public:
  void visit(Host& host) override {
    if (host.is_due()) host.carry_all();
  }
};

/// A chip's role in the plan and the times of its next failures.
struct Lot {
  std::unique_ptr<Behaviour> conduct;  ///< null for an honest host
  std::string_view conduct_name;
  bool suspended = false;
  bool broken = false;
  UnixMillis breaks;
  UnixMillis restarts;
  UnixMillis moves;
  UnixMillis back;       ///< when its power returns; 0 if it has power
  UnixMillis requested;  ///< the newest request that monitoring has seen
  Millis open_then;      ///< the authority's uptime at that request
  bool lapsed = false;
  InvariantState watched;
};

class HallRun {
 public:
  HallRun(const TwinPlan& plan, std::uint64_t hall, const RunOptions& options)
      : plan_(plan), hall_(hall), options_(options), clock_(begin_of(plan)) {}

  [[nodiscard]] Outcome<SiteOutcome> play(std::span<const OutageState> outages);

 private:
  /// Starts early enough for enrolment, the first licences' notice period and one round of
  /// renewals.
  [[nodiscard]] static UnixMillis begin_of(const TwinPlan& plan) {
    return span_start - notice_of(plan) - plan.timing.renewal - minutes(1) - times(plan.step, 5);
  }

  [[nodiscard]] Outcome<void> open();
  [[nodiscard]] Outcome<void> license_first();
  [[nodiscard]] Outcome<void> draw_lot(ChipHost& chip);
  [[nodiscard]] Outcome<void> step(OutageState away);
  [[nodiscard]] Outcome<void> suspend();
  [[nodiscard]] Outcome<void> befall(ChipHost& chip, Lot& lot);
  void visit(ChipHost& chip, Lot& lot);
  void watch(ChipHost& chip, Lot& lot);
  void inspect(ChipHost& chip, const Lot& lot);
  void note_load(const Traffic& before, const AuthorityCounts& counted);
  void finish(ChipHost& chip, Lot& lot);
  void finish_honest(const ChipHost& chip, const Lot& lot);
  void finish_other(const ChipHost& chip, const Lot& lot);

  [[nodiscard]] Millis since_start() { return clock_.now() - span_start; }

  const TwinPlan& plan_;
  std::uint64_t hall_;
  const RunOptions& options_;
  HallClock clock_;
  std::unique_ptr<SiteAuthority> office_;
  std::unique_ptr<SiteContext> ground_;
  std::vector<Lot> lots_;
  HonestConduct honest_;
  Service service_;
  Millis open_;  ///< the authority's total uptime since the start of the simulation
  bool suspended_ = false;
  SiteOutcome out_;
};

Outcome<SiteOutcome> HallRun::play(std::span<const OutageState> outages) {
  DAYMARK_CHECK(open());
  const std::size_t steps = static_cast<std::size_t>(plan_.span.value / plan_.step.value);
  for (std::size_t i = 0; i < steps; ++i) {
    if (options_.stop.stop_requested()) return refuse(errc::twin_stopped, "twin");
    clock_.put(span_start + times(plan_.step, i));
    DAYMARK_CHECK(step(outages[i]));
  }
  clock_.put(span_start + plan_.span);
  for (std::size_t i = 0; i < lots_.size(); ++i)
    finish(*ground_->chips[i], lots_[i]);
  out_.log_entries = office_->log_size();
  out_.governor_messages = ground_->traffic.messages;
  return std::move(out_);
}

Outcome<void> HallRun::open() {
  DAYMARK_TRY(office_, SiteAuthority::open(plan_, hall_, clock_));
  ground_ = std::make_unique<SiteContext>(plan_, *office_, clock_);
  const std::uint64_t first = hall_ * plan_.chips_a_hall;
  for (std::uint64_t i = 0; i < chips_of(plan_, hall_); ++i) {
    ground_->chips.push_back(std::make_unique<ChipHost>(*ground_, first + i));
    DAYMARK_CHECK(ground_->chips.back()->begin_enrolment());
  }
  DAYMARK_CHECK(office_->publish());
  for (const auto& chip : ground_->chips)
    DAYMARK_CHECK(chip->end_enrolment());
  DAYMARK_CHECK(license_first());
  for (const auto& chip : ground_->chips) {
    chip->forget_truth();
    DAYMARK_CHECK(draw_lot(*chip));
  }
  return {};
}

/// Issues the first licences, waits for their notice period, and spreads the chips' renewals over
/// one renewal interval.
Outcome<void> HallRun::license_first() {
  for (const auto& chip : ground_->chips)
    chip->carry_all();
  DAYMARK_CHECK(office_->issue());
  clock_.put(clock_.now() + plan_.step);
  for (const auto& chip : ground_->chips)
    chip->fetch_leaf();
  clock_.put(clock_.now() + notice_of(plan_) + minutes(1));
  for (const auto& chip : ground_->chips) {
    const double phase = chip->draw() * static_cast<double>(plan_.timing.renewal.value);
    chip->set_phase(clock_.now() + Millis{static_cast<std::int64_t>(phase)});
    chip->range();
  }
  for (; clock_.now() < span_start; clock_.put(clock_.now() + plan_.step)) {
    for (const auto& chip : ground_->chips)
      honest_.visit(*chip);
    DAYMARK_CHECK(office_->issue());
  }
  return {};
}

Outcome<void> HallRun::draw_lot(ChipHost& chip) {
  Lot& lot = lots_.emplace_back();
  Rng& luck = chip.luck();
  const auto after = [&](double a_year) { return span_start + luck.wait(a_year / hours_a_year); };
  lot.breaks = after(plan_.wear.failures);
  lot.restarts = after(plan_.wear.restarts);
  lot.moves = after(plan_.wear.moves);
  lot.suspended = plan_.suspension && luck.draw() < plan_.suspension->share;
  lot.requested = span_start;
  lot.watched.well_since = span_start - plan_.timing.renewal;
  double drawn = luck.draw();
  for (const HostGroup& hands : plan_.hands) {
    const bool is_theirs = drawn >= 0 && drawn < hands.share;
    drawn -= hands.share;
    if (!is_theirs) continue;
    const auto kind = std::ranges::find(options_.conducts, hands.conduct, &BehaviourKind::name);
    if (kind == options_.conducts.end()) return refuse(errc::twin_conduct, hands.conduct);
    const double within = luck.draw() * static_cast<double>((hands.until - hands.from).value);
    chip.set_begin(span_start + hands.from + Millis{static_cast<std::int64_t>(within)});
    lot.conduct = kind->begin();
    lot.conduct_name = kind->name;
    lot.suspended = lot.suspended || (plan_.suspension && hands.suspended);
    lot.watched.honest = false;
    break;
  }
  return {};
}

Outcome<void> HallRun::step(OutageState away) {
  if (plan_.issuing_stops && since_start() >= *plan_.issuing_stops) away.log = true;
  office_->set_away(away);
  if (away.issues() && away.tells_time()) service_.served_at = clock_.now();
  const Traffic before = ground_->traffic;
  const AuthorityCounts counted = office_->counts();
  DAYMARK_CHECK(suspend());
  for (std::size_t i = 0; i < lots_.size(); ++i) {
    DAYMARK_CHECK(befall(*ground_->chips[i], lots_[i]));
    visit(*ground_->chips[i], lots_[i]);
  }
  const bool asked = office_->counts().requests != counted.requests;
  if (asked && away.issues()) DAYMARK_CHECK(office_->issue());
  for (std::size_t i = 0; i < lots_.size(); ++i)
    watch(*ground_->chips[i], lots_[i]);
  if (!away.authority) open_ = open_ + plan_.step;
  note_load(before, counted);
  return {};
}

/// Publishes the planned suspension once, as soon as it is due and the log is available.
Outcome<void> HallRun::suspend() {
  const auto& planned = plan_.suspension;
  if (suspended_ || !planned || since_start() < planned->at || !office_->away().issues()) return {};
  suspended_ = true;
  std::vector<ChipId> named;
  for (std::size_t i = 0; i < lots_.size(); ++i)
    if (lots_[i].suspended) named.push_back(ground_->chips[i]->id());
  if (named.empty()) return {};
  DAYMARK_TRY(const UnixMillis binds, office_->suspend(named, planned->lasting));
  for (Lot& lot : lots_) {
    if (!lot.suspended) continue;
    lot.watched.suspended_from = binds;
    lot.watched.suspended_until = binds + planned->lasting;
  }
  return {};
}

/// Applies network outages to any chip, and restarts, moves and permanent failures to honest ones.
Outcome<void> HallRun::befall(ChipHost& chip, Lot& lot) {
  const UnixMillis now = clock_.now();
  Rng& luck = chip.luck();
  const bool online = plan_.wear.visits_lost <= 0 || luck.draw() >= plan_.wear.visits_lost;
  chip.set_online(online);
  if (!online) lot.watched.well_since = now;
  if (lot.conduct || lot.broken) return {};
  if (lot.back.value != 0 && now >= lot.back) {
    lot.back = {};
    lot.watched.well_since = now;
    DAYMARK_CHECK(about(chip.restore_power(), "governor"));
  }
  const auto lose_power = [&](UnixMillis& due, double a_year, Millis lasting) {
    if (now < due) return;
    due = now + luck.wait(a_year / hours_a_year);
    lot.back = std::max(lot.back, now + lasting);
    chip.cut_power();
  };
  lose_power(lot.restarts, plan_.wear.restarts, plan_.step);
  lose_power(lot.moves, plan_.wear.moves, plan_.wear.move_takes);
  if (now < lot.breaks) return {};
  lot.broken = true;
  chip.cut_power();
  return {};
}

void HallRun::visit(ChipHost& chip, Lot& lot) {
  const UnixMillis binds = lot.watched.suspended_from;
  const bool begun = lot.conduct && clock_.now() >= chip.begins();
  if (begun && binds.value != 0 && clock_.now() >= binds) chip.mark_wrong();
  Behaviour& conduct = begun ? *lot.conduct : honest_;
  conduct.visit(chip);
  chip.account();
}

void HallRun::watch(ChipHost& chip, Lot& lot) {
  lot.lapsed = lot.lapsed || chip.has_lapsed();
  if (!lot.broken) judge_step(chip, *ground_, service_, lot.watched, out_.breaches);
  if (chip.truth().requested != lot.requested) {
    lot.requested = chip.truth().requested;
    lot.open_then = open_;
  }
  const Millis patience =
      times(plan_.timing.renewal, plan_.watch.missed_rounds) + times(plan_.step, 2);
  if (open_ - lot.open_then >= patience) chip.notice(Sign::silence);
  if (since_start().value % days(1).value == 0) inspect(chip, lot);
}

/// An inspector may visit the chip and compare its usage records with the site's meter.
void HallRun::inspect(ChipHost& chip, const Lot& lot) {
  const double share = plan_.watch.inspected_a_day;
  if (share <= 0 || chip.luck().draw() >= share) return;
  const bool away = lot.broken || !chip.has_power() || chip.is_carried_off();
  if (away) return chip.notice(Sign::absent);
  const ChipTruth& truth = chip.truth();
  const auto missing = static_cast<double>(truth.unrecorded.value);
  const auto known = static_cast<double>((truth.recorded + truth.unrecorded).value);
  if (missing > known * plan_.watch.unrecorded_tolerance) chip.notice(Sign::unrecorded);
}

void HallRun::note_load(const Traffic& before, const AuthorityCounts& counted) {
  LoadPoint point;
  point.at = since_start();
  point.requests = office_->counts().requests - counted.requests;
  point.leaves = office_->counts().leaves - counted.leaves;
  point.handed = ground_->traffic.handed - before.handed;
  point.sessions = ground_->traffic.sessions - before.sessions;
  for (const auto& chip : ground_->chips)
    point.working += chip->permit_until() > clock_.now() ? 1U : 0U;
  out_.load.push_back(point);
}

void HallRun::finish(ChipHost& chip, Lot& lot) {
  if (!lot.broken) judge_end(chip, *ground_, lot.watched, out_.breaches);
  if (lot.watched.honest) return finish_honest(chip, lot);
  finish_other(chip, lot);
}

void HallRun::finish_honest(const ChipHost& chip, const Lot& lot) {
  const ChipTruth& truth = chip.truth();
  HonestOutcome& honest = out_.honest;
  const Millis refused = plan_.span - truth.worked - truth.without_power;
  ++honest.chips;
  honest.hours += in_hours(plan_.span);
  honest.worked_hours += in_hours(truth.worked);
  honest.broken_hours += in_hours(truth.without_power);
  (lot.suspended ? honest.suspended_hours : honest.refused_hours) += in_hours(refused);
  honest.lapsed += lot.lapsed ? 1U : 0U;
  honest.failed += lot.broken ? 1U : 0U;
  honest.suspended += lot.suspended ? 1U : 0U;
  for (std::size_t i = 0; i < sign_count; ++i)
    honest.alarms[i] += truth.noticed[i].value != 0 ? 1U : 0U;
}

void HallRun::finish_other(const ChipHost& chip, const Lot& lot) {
  const ChipTruth& truth = chip.truth();
  ChipOutcome one;
  one.chip = chip.number();
  one.conduct = lot.conduct_name;
  one.begun = chip.begins() - span_start;
  one.was_wrong = truth.wrong_from.value != 0;
  const UnixMillis from = one.was_wrong ? truth.wrong_from : chip.begins();
  one.wrong_from = from - span_start;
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

std::uint64_t hall_count(const TwinPlan& plan) {
  return (plan.chips + plan.chips_a_hall - 1) / plan.chips_a_hall;
}

std::uint64_t chips_of(const TwinPlan& plan, std::uint64_t hall) {
  return std::min<std::uint64_t>(plan.chips_a_hall, plan.chips - hall * plan.chips_a_hall);
}

Outcome<SiteOutcome> play_hall(const TwinPlan& plan, std::uint64_t hall,
                               std::span<const OutageState> outages, const RunOptions& options) {
  return HallRun(plan, hall, options).play(outages);
}

}  // namespace daymark::twin
