// What time alone brings about.
#include <algorithm>
#include <utility>

#include "daymark/governor/denials.h"
#include "daymark/governor/errors.h"
#include "daymark/governor/governor.h"
#include "daymark/governor/terms.h"

namespace daymark::governor {

using order::Edition;

namespace {

constexpr std::int64_t grace_parts = 32;
constexpr Millis grace_least = seconds(1);
constexpr Millis grace_most = hours(1);
/// How often the time beyond the sunset is saved.
constexpr Millis sunset_step = hours(1);

/// How much grace is reserved at a time: little enough that a reset costs little, much enough that
/// the flash is written seldom.
Millis grace_chunk(Millis grace) {
  return std::clamp(Millis{grace.value / grace_parts}, grace_least, grace_most);
}

}  // namespace

/// What the beacons and the log say of the time, and what was known before the last reset. The
/// floor gives way to a full round of signed times that lies before it: whoever set it lied.
void Governor::read_time(TickMillis tick) {
  now_ = timekeeper_.at(tick);
  if (now_.clock.fresh && now_.clock.latest < state_.floor) {
    state_.floor = now_.clock.earliest;
    changed_ = true;
  }
  now_.clock.earliest = std::max(now_.clock.earliest, state_.floor);
}

/// PROTOCOL §5: the log's time is a lower end, too; what the beacons say bounds it.
void Governor::note_time(UnixMillis logged_at) {
  const UnixMillis known = now_.clock.fresh ? std::min(logged_at, now_.clock.latest) : logged_at;
  now_.clock.earliest = std::max(now_.clock.earliest, known);
}

void Governor::settle() {
  while (settle_once())
    changed_ = true;
  // Only the saved time shows that a denial has started, so a reset must not take it back.
  for (const DenialPeriod& denial : state_.third.denials) {
    if (denial.held && has_started(denial.from, now_.clock) && state_.floor <= denial.from)
      changed_ = true;
  }
}

/// One thing that is due, the most favourable first; false where nothing is.
bool Governor::settle_once() {
  if (!governed()) return false;
  if (state_.past_sunset >= charter_.bounds.notice) {
    release();
    return true;
  }
  const bool succeeds = state_.other_role == OtherCharter::waiting &&
                        has_started(state_.succession.binds_at, now_.clock);
  if (succeeds) {
    bind_charter();
    return true;
  }
  if (state_.active() != nullptr && suspension_over()) {
    end_suspension(state_, end_of(*state_.active()), charter_.bounds.notice);
    return true;
  }
  if (remove_denials(state_, [&](const DenialPeriod& one) { return has_passed(one.until); }))
    return true;
  if (promote(state_, now_.clock) || cap_allowance(state_, now_.clock) || settle_policy())
    return true;
  if (!begin_suspension(state_, charter_.bounds, now_.clock)) return false;
  suspended_tick_ = now_.tick;
  if (state_.active() != nullptr) running_.held = false;
  return true;
}

/// Policies and firmware that bind now, and a policy that ends.
bool Governor::settle_policy() {
  const bool over = state_.policy.until.value != 0 && is_over(state_.policy.until, now_.clock);
  if (state_.policy.held && over) {
    state_.policy = Policy{};
    return true;
  }
  if (state_.next_policy.held && has_started(state_.next_policy.binds_at, now_.clock)) {
    state_.policy = state_.next_policy;
    state_.next_policy = Policy{};
    return true;
  }
  if (state_.next_firmware.held && has_started(state_.next_firmware.binds_at, now_.clock)) {
    state_.firmware = state_.next_firmware;
    state_.next_firmware = ApprovedFirmware{};
    return true;
  }
  return false;
}

/// PROTOCOL §4.2: powered time beyond the sunset counts while no renewal waits.
void Governor::track_sunset(Millis elapsed) {
  const bool renewed = state_.other_role == OtherCharter::waiting;
  const bool beyond = has_started(charter_.silence.sunset, now_.clock);
  // Time that was known, and was false.
  if (!beyond && state_.past_sunset.value != 0) {
    state_.past_sunset = Millis{};
    changed_ = true;
  }
  if (renewed || !beyond) return;
  const std::int64_t before = state_.past_sunset.value / sunset_step.value;
  state_.past_sunset = state_.past_sunset + elapsed;
  if (state_.past_sunset.value / sunset_step.value != before) changed_ = true;
}

/// The waiting charter holds from now on; the one before judges what was logged before.
void Governor::bind_charter() {
  const Edition before = charter_.edition;
  std::swap(state_.charter, state_.other);
  state_.other_role = OtherCharter::left;
  state_.left_at = state_.succession.binds_at;
  state_.other_since = state_.held_since;
  state_.held_since = state_.left_at;
  if (before == Edition::first) state_.taken = chain_start(state_.fleet, state_.own);
  if (state_.succession.transfers()) state_.fleet = order::StreamHead{};
  enter_charter(!state_.succession.transfers());
}

/// PROTOCOL §2.2: firmware that runs stays approved, and so does what licences granted.
void Governor::end_restrictions() {
  end_suspension(state_, now_.clock.fresh ? now_.clock.latest : now_.clock.earliest,
                 charter_.bounds.notice);
  state_.suspensions = {};
  state_.policy = state_.next_policy = Policy{};
  state_.next_firmware = ApprovedFirmware{};
  state_.marks = {};
  remove_denials(state_, [](const DenialPeriod& /*one*/) { return true; });
  state_.third.findings_until = {};
}

/// A charter ends the orders made under the one before, unless it is an amendment of the third
/// edition (PROTOCOL §14.4).
void Governor::enter_charter(bool is_amended) {
  const Edition before = charter_.edition;
  // It was parsed when the order was proven, so it can be parsed again.
  if (!order::parse_charter_into(state_.charter, charter_)) broken_ = true;
  if (is_amended && charter_.edition >= Edition::third) {
    fit_restrictions();
  } else {
    end_restrictions();
  }
  adopt_licence_rules(state_, charter_);
  state_.past_sunset = Millis{};
  // A request is of one edition, and states what one fleet had ordered.
  if (document_edition(charter_.edition) != document_edition(before) ||
      state_.succession.transfers()) {
    state_.request_held = false;
    state_.request = Digest{};
  }
  changed_ = true;
  timekeeper_.adopt(&charter_, now_.clock.earliest);
  read_time(now_.tick);
}

void Governor::release() {
  state_.life = Life::released;
  state_.suspensions = {};
  state_.policy = state_.next_policy = Policy{};
  state_.next_firmware = ApprovedFirmware{};
  state_.next.held = false;
  remove_denials(state_, [](const DenialPeriod& /*one*/) { return true; });
  state_.other = ByteView();
  state_.other_role = OtherCharter::none;
  state_.request_held = false;
  state_.request = Digest{};
  state_.lapsed_since = UnixMillis{};
  was_in_grace_ = false;
}

/// A stated end counts by the beacons' time, and without them by the chip's own tick: the true time
/// has moved by at least that much since this boot first knew of the suspension.
bool Governor::suspension_over() const {
  const Suspension& suspension = *state_.active();
  const UnixMillis end = end_of(suspension);
  if (is_over(end, now_.clock) || has_started(end, now_.clock)) return true;
  return now_.tick - suspended_tick_ >= end - suspension.since;
}

bool Governor::lapse_over() const {
  if (!governed() || !lapsed_) return false;
  const Millis longest = charter_.silence.lapsed_longest;
  if (now_.tick - lapsed_tick_ >= longest) return true;
  return state_.lapsed_since.value > 0 && is_over(state_.lapsed_since + longest, now_.clock);
}

/// Without fresh time the tick decides, so that a restriction still ends.
bool Governor::has_passed(UnixMillis end) const {
  return now_.clock.fresh ? is_over(end, now_.clock) : counted_time_ >= end;
}

UnixMillis Governor::end_of_silence() const {
  return state_.third.heard_at + charter_.silence.lapsed_longest;
}

/// Notes since when nothing is granted any more; a chip without any time notes it once it has some.
void Governor::track_lapse() {
  const bool lapsed = governed() && state_.ever_licensed() && grace().value == 0 &&
                      licence_fault(state_, facts()) != Errc{};
  if (lapsed && !lapsed_) lapsed_tick_ = now_.tick;
  lapsed_ = lapsed;
  if (!lapsed && state_.lapsed_since.value != 0) {
    state_.lapsed_since = UnixMillis{};
    changed_ = true;
  }
  if (lapsed && state_.lapsed_since.value == 0 && now_.clock.earliest.value > 0) {
    state_.lapsed_since = now_.clock.earliest;
    changed_ = true;
  }
}

/// Powered time in grace, from what was reserved first.
void Governor::spend_grace(Millis elapsed) {
  const Millis reserved = std::min(elapsed, reserved_);
  reserved_ = reserved_ - reserved;
  const Millis rest = std::min(elapsed - reserved, state_.grace_left);
  if (rest.value == 0) return;
  state_.grace_left = state_.grace_left - rest;
  changed_ = true;
}

/// PROTOCOL §5: reserved in non-volatile memory before it is spent.
void Governor::reserve_grace() {
  if (reserved_.value > 0 || state_.grace_left.value == 0) return;
  const Millis chunk = std::min(grace_chunk(charter_.bounds.grace), state_.grace_left);
  state_.grace_left = state_.grace_left - chunk;
  reserved_ = chunk;
  changed_ = true;
}

/// What was reserved and not spent is given back once a licence holds again; a reset before the
/// next save loses it, as it would have without.
void Governor::return_grace() {
  state_.grace_left = state_.grace_left + reserved_;
  reserved_ = Millis{};
}

/// The part of the last step for which the licence didn't count any more.
Millis Governor::overshoot(Millis elapsed) const {
  Millis over{};
  const Errc fault = licence_fault(state_, facts());
  if (fault == errc::gov_licence_ended) over = now_.clock.latest - state_.lease.not_after;
  if (fault == errc::gov_time_unknown) over = -now_.fresh_for;
  return std::clamp(over, Millis{}, elapsed);
}

}  // namespace daymark::governor
