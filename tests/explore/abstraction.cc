#include "abstraction.h"

#include <algorithm>
#include <cstring>

#include "daymark/governor/judge.h"
#include "daymark/governor/restrictions.h"

namespace daymark::explore {

namespace {

using governor::State;
using order::OrderKind;
using order::OrderPlace;

constexpr Millis grace_cap = seconds(4);
/// One usage of a few operations more or less.
constexpr std::uint64_t allowance_cap = 11;

/// What a reset would bring back of what moves between two saves.
struct Saved {
  UnixMillis floor;
  Millis grace;
};

Saved saved_by(Actor& actor) {
  static State state{ledger::Peak{}};
  auto& storage = actor.machine.storage;
  const auto slot = storage.load(static_cast<unsigned>(actor.state().counter % 2));
  if (!slot || slot->size() <= sizeof(Digest)) return {};
  if (!governor::read_state(slot->subspan(sizeof(Digest)), ledger::Peak{}, state)) return {};
  return {state.floor, state.grace_left};
}

/// Sums of spans whose ends lie some milliseconds apart: to the second, and exactly where the sum
/// is about to run out.
Millis rounded(Millis span) {
  return span < minutes(1) ? span : seconds((span.value + 500) / 1000);
}

/// From the nearest whole second.
Millis off(Millis span) {
  const std::int64_t rest = span.value % 1000;
  return Millis{std::min(rest, 1000 - rest)};
}

class Words {
 public:
  void put(std::int64_t value) { put({value, false}); }

  void put(bool value) { put(std::int64_t{value ? 1 : 0}); }

  void put(Millis span) { put({span.value, true}); }

  /// `t` seen from the true time; what is more than `back` past is as good as any.
  void relative(UnixMillis t, UnixMillis now, Millis back) { put(std::max(t - now, -back)); }

  [[nodiscard]] std::string take() { return std::move(out_); }

 private:
  void put(const Word& word) {
    out_.push_back(word.span ? 's' : '.');
    out_.append(reinterpret_cast<const char*>(&word.value), sizeof word.value);
  }

  std::string out_;
};

const Minted* withheld_of(Actor& actor) {
  const int at = actor.machine.host.withheld;
  return at < 0 ? nullptr : &actor.mint.at(at);
}

/// How far back `earliest` lies, exactly where something is decided by it: while answers of beacons
/// move it, or where it has passed the start of an order that is kept back. Else it stands still
/// before everything that binds, and only says how long ago a chip lapsed and how long a permit
/// lives; both are settled after a unit.
void put_earliest(UnixMillis earliest, bool moves, Actor& actor, Words& out) {
  const Minted* const kept = withheld_of(actor);
  const bool decides = moves || (kept != nullptr && earliest >= kept->logged_at + unit);
  out.relative(earliest, actor.machine.host.now, decides ? unit + unit + unit : unit + seconds(2));
}

void put_time(Actor& actor, Words& out) {
  const Host& host = actor.machine.host;
  const governor::ClockReading clock = actor.machine.governor().clock();
  out.put((host.now - order::testing::world_start).value % unit.value == 0);
  out.put(clock.fresh);
  const Millis left = host.ranged + unit - host.tick;
  out.put(host.ranged_once);
  out.put(host.ranged_once ? std::max(left, Millis{-1}) : Millis{-2});
  put_earliest(clock.earliest, host.ranged_once, actor, out);
  out.put(clock.fresh ? clock.latest - host.now : Millis{});
  const Saved saved = saved_by(actor);
  put_earliest(saved.floor, false, actor, out);
  // Grace that came back and is not saved yet is lost by a reset.
  out.put(std::min(saved.grace, grace_cap));
  out.put(static_cast<std::int64_t>(host.stage));
}

/// An order of this second meets the latest of its place; a later one passes it.
void put_places(Actor& actor, Words& out) {
  for (const governor::Mark& mark : actor.state().marks)
    out.relative(mark.issued, actor.machine.host.now, seconds(1));
}

/// What has ended is over for any true time from then on, so that the past needs no distance.
void put_licence(Actor& actor, Words& out) {
  const State& state = actor.state();
  const UnixMillis now = actor.machine.host.now;
  out.put(state.current.held);
  out.put(state.next.held);
  if (!state.current.held && !state.next.held) return;
  out.relative(state.lease.not_before, now, Millis{});
  out.relative(state.lease.not_after, now, Millis{});
  const std::uint64_t left = allowance_left(state.lease);
  out.put(static_cast<std::int64_t>(std::min(left, allowance_cap)));
  out.put(state.lease.used > state.lease.allowance);
  if (state.current.held) out.put(std::int64_t{state.current.leaf.cluster_max});
  if (!state.next.held) return;
  out.put(std::int64_t{state.next.leaf.cluster_max});
  out.relative(state.next.from, now, unit + unit);
  const UnixMillis earliest = actor.machine.governor().clock().earliest;
  out.put(std::clamp(state.next.from - earliest, Millis{-1}, unit + unit));
}

void put_grants(Actor& actor, Words& out) {
  const State& state = actor.state();
  const Host& host = actor.machine.host;
  put_licence(actor, out);
  out.put(state.denial.id != 0);
  out.put(state.request_held);
  out.put(state.usage_end.value > 0);
  const Millis total = grace_of(actor);
  out.put(std::min(state.grace_left, grace_cap));
  out.put(std::min(total - state.grace_left, grace_cap));
  out.put(state.emergency.granted);
  out.put(state.emergency.newest.value >= host.now.value / 1000 * 1000);
  const bool lapsed = host.lapsed_before;
  out.put(lapsed);
  out.put(lapsed ? std::min(host.tick - host.lapsed_known, unit) : Millis{-1});
  out.put(state.lapsed_since.value == 0);
  out.put(state.lapsed_since.value == 0 ? Millis{1}
                                        : std::max(state.lapsed_since - host.now, -unit));
  out.put(host.permit_held);
  out.put(std::max(host.permit_until - host.tick, Millis{}));
}

/// When something binds that was announced: by the true time, which fresh time is no further behind
/// than two units, and by what the chip knows.
void put_start(UnixMillis binds_at, Actor& actor, Words& out) {
  out.relative(binds_at, actor.machine.host.now, unit + unit);
  // A permit ends before it.
  const UnixMillis earliest = actor.machine.governor().clock().earliest;
  out.put(std::min(binds_at - earliest, unit + unit));
}

/// A suspension may end by `latest`, an instant after the true time: the year's sum grows by that
/// much when time has passed.
Millis served_ahead(const State& state, UnixMillis now) {
  Millis out{};
  for (std::size_t i = 0; i < state.served_count; ++i)
    out = std::max(out, state.served[i].end - now);
  return out;
}

void put_suspension(const governor::Suspension& one, Actor& actor, Words& out) {
  const UnixMillis now = actor.machine.host.now;
  out.put(one.held);
  if (!one.held) return;
  out.put(one.is_active());
  out.put(one.ended_early);
  out.relative(one.until, now, Millis{});
  out.put(one.term.value != 0);
  out.put(one.confirmed != Digest{});
  out.put(one.confirmed == one.appeal && one.confirmed_at <= one.term);
  if (one.term.value != 0) out.relative(one.term, now, seconds(2));
  if (one.is_active()) {
    const RoundedSpans spans = rounded_spans(actor);
    for (const Millis span : {spans.rest, spans.length, spans.served})
      out.put(rounded(span));
  } else {
    put_start(one.binds_at, actor, out);
    out.relative(one.logged_at, now, seconds(1));
    const governor::Suspension* const active = actor.state().active();
    out.put(active != nullptr && one.binds_at <= active->since);
  }
}

/// An order that was logged before such an end begins a notice after it, if its own was not over
/// when that suspension began.
void put_last_end(UnixMillis end, Actor& actor, Words& out) {
  const UnixMillis now = actor.machine.host.now;
  const Minted* const kept = withheld_of(actor);
  out.relative(end, now, seconds(1));
  if (kept == nullptr) return;
  out.relative(std::max(end, kept->logged_at), now, unit + unit);
  const State& state = actor.state();
  const auto served = std::span(state.served).first(state.served_count);
  out.put(std::ranges::any_of(served, [&](const governor::ServedSpan& one) {
    return one.end == end && end > kept->logged_at && kept->logged_at + unit <= one.start;
  }));
}

void put_restrictions(Actor& actor, Words& out) {
  const State& state = actor.state();
  const Host& host = actor.machine.host;
  for (const governor::Suspension& one : state.suspensions)
    put_suspension(one, actor, out);
  for (const UnixMillis end : state.suspended_until)
    put_last_end(end, actor, out);
  out.put(rounded(rounded_spans(actor).budget));
  out.put(served_ahead(state, host.now));
  // The next one may start there, or after a reset here.
  out.put(rounded(served_ahead(state, actor.machine.governor().clock().earliest)));
  out.put(rounded(served_ahead(state, saved_by(actor).floor)));
  out.put(state.policy.held);
  if (state.policy.held) out.relative(state.policy.until, host.now, Millis{});
  out.put(state.next_policy.held);
  if (state.next_policy.held) put_start(state.next_policy.binds_at, actor, out);
  out.put(state.firmware.held);
  out.put(state.next_firmware.held);
  if (state.next_firmware.held) put_start(state.next_firmware.binds_at, actor, out);
}

/// What the charter of an order is to the chip, and which of two that replace it came first.
void put_relation(const Minted& order, Actor& actor, Words& out) {
  const State& state = actor.state();
  const bool holds = order.charter == actor.mint.charter_of(actor.machine).hash;
  const bool other = !state.other.empty() && order.charter == crypto::sha256(state.other);
  out.put(holds);
  out.put(other);
  if (other) out.put(order.logged_at < state.left_at);
  out.put(state.succession.transfers());
  const bool replaces = order.kind == OrderKind::amend || order.kind == OrderKind::transfer;
  if (!replaces) return;
  out.put(order.logged_at < state.succession.logged_at);
  out.put(order.logged_at < state.held_since);
}

void put_host(Actor& actor, Words& out) {
  const Host& host = actor.machine.host;
  out.put(host.last >= 0);
  if (host.last >= 0) put_relation(actor.mint.at(host.last), actor, out);
  const Minted* const kept = withheld_of(actor);
  out.put(kept != nullptr);
  if (kept == nullptr) return;
  const State& state = actor.state();
  const UnixMillis earliest = actor.machine.governor().clock().earliest;
  out.put(static_cast<std::int64_t>(kept->kind));
  put_relation(*kept, actor, out);
  out.relative(kept->logged_at, host.now, unit + unit + unit);
  out.relative(kept->until, host.now, unit + unit);
  out.put(std::clamp(kept->logged_at + unit - earliest, -unit, unit + unit));
  // Handed over, it waits or is over at once.
  out.put(kept->until <= earliest);
  for (const OrderPlace place :
       {OrderPlace::chip_suspension, OrderPlace::chip_resume, OrderPlace::fleet_resume})
    out.put(kept->issued > state.mark(place).issued);
}

void put_charters(Actor& actor, Words& out) {
  const State& state = actor.state();
  const order::Charter& charter = actor.mint.charter_of(actor.machine);
  out.put(std::int64_t{std::min(charter.revision, 2U)});
  out.put(charter.fleet == actor.mint.first_charter().fleet);
  out.put(static_cast<std::int64_t>(state.other_role));
  if (state.other_role != governor::OtherCharter::waiting) return;
  out.put(state.succession.transfers());
  put_start(state.succession.binds_at, actor, out);
}

/// The clocks that can decide when something starts or ends.
struct Clocks {
  UnixMillis now;
  UnixMillis earliest;
  UnixMillis counted;
  UnixMillis floor;
};

/// A moment that a clock has passed needs no distance from that clock.
void put_moment(UnixMillis moment, const Clocks& clocks, Words& out) {
  out.relative(moment, clocks.now, unit + Millis{1});
  for (const UnixMillis clock : {clocks.earliest, clocks.counted, clocks.floor})
    out.relative(moment, clock, Millis{1});
}

void put_terms_and_caps(const State& state, const Clocks& clocks, Words& out) {
  out.put(static_cast<std::int64_t>(allowance_left(state.lease)));
  out.put(state.lease.is_used_up()
              ? static_cast<std::int64_t>(state.lease.used.value - state.lease.allowance.value)
              : 0);
  out.put(static_cast<std::int64_t>(state.third.cap_count));
  for (const auto& cap : std::span(state.third.caps).first(state.third.cap_count)) {
    out.put(static_cast<std::int64_t>(cap.most.value));
    put_moment(cap.until, clocks, out);
  }
  for (const TermSchedule& term : model_of(state, Millis{}).terms) {
    out.put(static_cast<std::int64_t>(term.in_force));
    out.put(static_cast<std::int64_t>(term.count));
    for (const auto& one : std::span(term.announced).first(term.count)) {
      out.put(static_cast<std::int64_t>(one.value));
      put_moment(one.start, clocks, out);
    }
  }
}

void put_denials(Actor& actor, const Clocks& clocks, Words& out) {
  const governor::ThirdEditionState& third = actor.state().third;
  const int last = actor.machine.host.last;
  const Minted* const kept = withheld_of(actor);
  out.relative(third.findings_until, clocks.now, seconds(1));
  // A replayed restoration can end a denial that the chip has yet to hear of.
  const bool restores = last >= 0 && actor.mint.at(last).restores;
  const UnixMillis restored = restores ? actor.mint.at(last).issued : UnixMillis{};
  out.put(restored == whole_second(clocks.now));
  if (kept != nullptr) {
    out.put(kept->issued <= restored);
    out.put(kept->is_finding);
    out.put(kept->restores);
    out.put(kept->issued > third.findings_until);
  }
  for (const governor::DenialPeriod& denial : third.denials) {
    out.put(denial.held);
    if (!denial.held) continue;
    put_moment(denial.from, clocks, out);
    put_moment(denial.until, clocks, out);
    for (const Minted* const order : {kept, last < 0 ? nullptr : &actor.mint.at(last)}) {
      out.put(order != nullptr && order->restores && denial.decided <= order->issued &&
              order->issued <= denial.until);
    }
  }
}

void put_amendable(const order::Charter& charter, Actor& actor, Words& out) {
  out.put(static_cast<std::int64_t>(charter.edition));
  out.put(charter.silence.lapsed_longest);
  for (const Digest& hash : restrictions_of(actor.state()))
    out.put(charter.ends_restriction(hash));
  const Minted* const kept = withheld_of(actor);
  out.put(kept != nullptr && charter.ends_restriction(kept->hash));
}

void put_third_edition(Actor& actor, Words& out) {
  const State& state = actor.state();
  const order::Charter& charter = actor.mint.charter_of(actor.machine);
  const bool waits = state.other_role == governor::OtherCharter::waiting;
  const order::Charter& next = waits ? actor.mint.charter_of(state.other) : charter;
  const Host& host = actor.machine.host;
  const UnixMillis earliest = actor.machine.governor().clock().earliest;
  // The time counted by the tick decides nothing under an older edition.
  const UnixMillis counted = is_third(charter) ? std::max(host.counted, earliest) : host.now;
  const Clocks clocks{host.now, earliest, counted, saved_by(actor).floor};
  put_amendable(charter, actor, out);
  put_amendable(next, actor, out);
  out.put(has_tied_order(actor));
  out.relative(clocks.counted, host.now, seconds(1));
  put_terms_and_caps(state, clocks, out);
  put_moment(state.third.heard_at + charter.silence.lapsed_longest, clocks, out);
  put_denials(actor, clocks, out);
}

}  // namespace

bool has_tied_order(Actor& actor) {
  return std::ranges::any_of(actor.state().marks, [&](const governor::Mark& mark) {
    if (mark.issued != whole_second(actor.machine.host.now)) return false;
    const Minted* const order = actor.mint.whole(mark.order);
    return order != nullptr && order->charter != actor.mint.charter_of(actor.machine).hash;
  });
}

std::vector<Digest> restrictions_of(const State& state) {
  std::vector<Digest> out;
  for (const governor::Suspension& one : state.suspensions)
    if (one.held) out.push_back(one.order);
  for (const governor::Policy* const one : {&state.policy, &state.next_policy})
    if (one->held) out.push_back(one->order);
  for (const governor::DenialPeriod& one : state.third.denials)
    if (one.held) out.push_back(one.finding);
  return out;
}

std::vector<Waiting> waiting_of(const State& state) {
  std::vector<Waiting> out;
  for (const order::Stream stream : {order::Stream::fleet, order::Stream::chip}) {
    const governor::Suspension& one = state.suspensions[stream == order::Stream::fleet ? 0 : 1];
    const bool waits = one.held && one.since.value == 0 && !one.ended_early;
    if (waits) out.push_back({OrderKind::suspend, stream, one.order, one.binds_at});
  }
  if (const auto& next = state.next_policy; next.held) {
    out.push_back({OrderKind::policy, order::Stream::fleet, next.order, next.binds_at});
  }
  if (const auto& next = state.next_firmware; next.held) {
    out.push_back({OrderKind::firmware, order::Stream::fleet, next.order, next.binds_at});
  }
  if (state.other_role == governor::OtherCharter::waiting) {
    const governor::Succession& next = state.succession;
    out.push_back({next.kind, next.transfers() ? order::Stream::chip : order::Stream::fleet,
                   next.order, next.binds_at});
  }
  return out;
}

UnixMillis stated_end(const governor::Suspension& one) {
  UnixMillis out = one.until;
  if (one.since.value != 0 && one.limit < out) out = one.limit;
  const bool confirmed = one.confirmed == one.appeal && one.confirmed_at <= one.term;
  return one.term.value != 0 && !confirmed && one.term < out ? one.term : out;
}

std::uint64_t allowance_left(const governor::Lease& lease) {
  return lease.used >= lease.allowance ? 0 : lease.allowance.value - lease.used.value;
}

RoundedSpans rounded_spans(Actor& actor) {
  const State& state = actor.state();
  const Host& host = actor.machine.host;
  RoundedSpans out;
  if (const governor::Suspension* const active = state.active()) {
    const Millis known = host.tick - host.suspended_known;
    out.length = stated_end(*active) - active->since;
    out.rest = std::max(out.length - known, Millis{});
    out.served = actor.machine.governor().clock().earliest - active->since;
  }
  out.budget = suspension_budget(state, actor.mint.first_charter().bounds, host.now);
  return out;
}

Millis off_seconds(Actor& actor) {
  const State& state = actor.state();
  const Millis grace = std::max(off(state.grace_left), off(saved_by(actor).grace));
  const Millis reserved = off(grace_of(actor) - state.grace_left);
  const Millis budget = rounded_spans(actor).budget;
  return std::max({grace, reserved, rounded(budget) == budget ? off(budget) : Millis{}});
}

Millis grace_of(Actor& actor) {
  const auto status = actor.client.status();
  return status ? status->status.grace_left : Millis{};
}

bool is_lapsed(Actor& actor) {
  const State& state = actor.state();
  governor::Facts facts;
  facts.clock = actor.machine.governor().clock();
  return state.life == governor::Life::enrolled && state.ever_licensed() &&
         grace_of(actor).value == 0 && governor::licence_fault(state, facts) != Errc{};
}

std::vector<Word> words_of(std::string_view state) {
  constexpr std::size_t size = 1 + sizeof(std::int64_t);
  std::vector<Word> out(state.size() / size);
  for (std::size_t i = 0; i < out.size(); ++i) {
    out[i].span = state[i * size] == 's';
    std::memcpy(&out[i].value, &state[i * size + 1], sizeof out[i].value);
  }
  return out;
}

bool knows_third_edition(Actor& actor) {
  const State& state = actor.state();
  if (state.life == governor::Life::unprovisioned || state.life == governor::Life::released)
    return false;
  return is_third(actor.mint.charter_of(actor.machine)) ||
         (state.other_role == governor::OtherCharter::waiting &&
          is_third(actor.mint.charter_of(state.other)));
}

std::string abstraction(Actor& actor) {
  Words more;
  if (knows_third_edition(actor)) put_third_edition(actor, more);
  return older_abstraction(actor) + more.take();
}

std::string older_abstraction(Actor& actor) {
  const State& state = actor.state();
  Words out;
  out.put(static_cast<std::int64_t>(state.life));
  out.put(state.nonce_drawn);
  if (state.life == governor::Life::unprovisioned) {
    put_time(actor, out);
    return out.take();
  }
  if (state.life == governor::Life::released) return out.take();
  put_charters(actor, out);
  put_time(actor, out);
  put_places(actor, out);
  put_grants(actor, out);
  put_restrictions(actor, out);
  put_host(actor, out);
  return out.take();
}

}  // namespace daymark::explore
