#include "daymark/governor/restrictions.h"

#include <algorithm>

#include "daymark/governor/errors.h"
#include "daymark/order/errors.h"

namespace daymark::governor {

namespace {

constexpr Millis year = days(365);

/// Makes room by joining the two oldest spans into one of their summed length that ends where the
/// younger did: the sum stays, and counts for at least as long.
void join_oldest(State& state) {
  const ServedSpan first = state.served[0];
  ServedSpan& second = state.served[1];
  second.start = second.start - (first.end - first.start);
  for (std::size_t i = 1; i < state.served_count; ++i)
    state.served[i - 1] = state.served[i];
  --state.served_count;
}

Suspension* find_active(State& state) {
  for (Suspension& one : state.suspensions)
    if (one.is_active()) return &one;
  return nullptr;
}

Millis overlap(const ServedSpan& span, UnixMillis from, UnixMillis to) {
  const UnixMillis start = std::max(span.start, from);
  const UnixMillis end = std::min(span.end, to);
  return start < end ? end - start : Millis{};
}

/// Issue time of the latest resume that covers suspensions of this scope.
UnixMillis lifted_until(const State& state, std::size_t scope) {
  const UnixMillis own = state.mark(order::OrderPlace::chip_resume).issued;
  return scope == 0 ? std::max(own, state.mark(order::OrderPlace::fleet_resume).issued) : own;
}

/// A suspension whose notice ran into another one gets all of it once that has ended.
void give_notice(Suspension& waiting, const ServedSpan& other, Millis notice) {
  if (!waiting.held || waiting.is_active()) return;
  if (waiting.binds_at <= other.start || waiting.logged_at >= other.end) return;
  waiting.binds_at = std::max(waiting.binds_at, other.end + notice);
}

/// The last one of a scope, which may be over.
ServedSpan last_served(const State& state, std::size_t scope) {
  for (std::size_t i = state.served_count; i > 0; --i)
    if (state.served[i - 1].end == state.suspended_until[scope]) return state.served[i - 1];
  return {};
}

bool is_confirmed(const Suspension& suspension) {
  return suspension.confirmed == suspension.appeal && suspension.confirmed_at <= suspension.term;
}

/// Issue time of the order that holds the place.
UnixMillis issue_of(const State& state, std::size_t scope) {
  constexpr auto first = static_cast<std::size_t>(order::OrderPlace::fleet_suspension);
  return state.marks[first + scope].issued;
}

}  // namespace

bool is_later(const order::Order& order, const Mark& mark) {
  return order.issued != mark.issued ? order.issued > mark.issued : mark.order < order.hash;
}

UnixMillis end_of(const Suspension& suspension) {
  UnixMillis end = suspension.until;
  if (suspension.is_active()) end = std::min(end, suspension.limit);
  const bool appealed = suspension.term.value != 0 && !is_confirmed(suspension);
  return appealed ? std::min(end, suspension.term) : end;
}

bool announce_suspension(State& state, const order::ProvenOrder& proven, const ClockReading& clock,
                         Millis notice) {
  const std::size_t scope = scope_index(proven.order().stream());
  Suspension& place = state.suspensions[scope];
  if (place.is_active()) end_suspension(state, clock.fresh ? clock.latest : clock.earliest, notice);
  place = {};
  if (proven.order().issued <= lifted_until(state, scope)) return false;
  place.held = true;
  place.order = proven.order().hash;
  place.logged_at = proven.logged_at();
  place.binds_at = proven.binds_at();
  place.until = proven.order().until;
  give_notice(place, last_served(state, 1 - scope), notice);
  return true;
}

Millis suspension_budget(const State& state, const order::Bounds& bounds, UnixMillis at) {
  Millis served{};
  for (std::size_t i = 0; i < state.served_count; ++i)
    served = served + overlap(state.served[i], at - year, at);
  if (const Suspension* const active = state.active()) {
    served = served + overlap({active->since, end_of(*active)}, at - year, at);
  }
  return std::max(Millis{}, bounds.suspension_budget - served);
}

bool begin_suspension(State& state, const order::Bounds& bounds, const ClockReading& clock) {
  if (find_active(state) != nullptr) return false;
  for (Suspension& one : state.suspensions) {
    if (!one.held || one.ended_early || !has_started(one.binds_at, clock)) continue;
    const UnixMillis since = std::max(one.binds_at, clock.earliest);
    const Millis longest =
        std::min(suspension_budget(state, bounds, since), bounds.suspension_longest);
    one.since = since;
    one.limit = since + longest;
    if (end_of(one) > since && !is_over(end_of(one), clock)) return true;
    one.since = UnixMillis{};
    if (one.term.value != 0 && !is_confirmed(one)) {
      one.ended_early = true;
    } else {
      one = {};
    }
    return true;
  }
  return false;
}

void end_suspension(State& state, UnixMillis at, Millis notice) {
  Suspension* const active = find_active(state);
  if (active == nullptr) return;
  const UnixMillis end = std::max(active->since, std::min(at, end_of(*active)));
  if (state.served_count == served_max) join_oldest(state);
  const ServedSpan served{active->since, end};
  state.served[state.served_count++] = served;
  const std::size_t scope = active == &state.suspensions[0] ? 0 : 1;
  state.suspended_until[scope] = end;
  // At the term of an appeal: a confirmation may still come that was logged in time.
  const bool revivable = active->term.value != 0 && !is_confirmed(*active) && end >= active->term;
  active->since = UnixMillis{};
  active->ended_early = revivable;
  if (!revivable) *active = {};
  give_notice(state.suspensions[1 - scope], served, notice);
}

bool lift_suspensions(State& state, const order::ProvenOrder& resume, const ClockReading& clock,
                      Millis notice) {
  const std::size_t scopes = scope_index(resume.order().stream()) + 1;
  bool lifted = false;
  for (std::size_t scope = 0; scope < scopes; ++scope) {
    Suspension& place = state.suspensions[scope];
    if (!place.held || issue_of(state, scope) > resume.order().issued) continue;
    // Nobody vouches for its issue time: one from the future could lift whatever comes until then.
    if (!resume.is_logged() && resume.order().issued > place.until) continue;
    if (place.is_active())
      end_suspension(state, clock.fresh ? clock.latest : clock.earliest, notice);
    place = {};
    lifted = true;
  }
  return lifted;
}

Result<UnixMillis> enter_appeal(State& state, const order::ProvenAppeal& appeal,
                                Millis appeal_time) {
  const order::Appeal& said = appeal.appeal();
  for (Suspension& one : state.suspensions) {
    if (!one.held || one.order != said.order) continue;
    if (one.term.value != 0) {
      return one.appeal == said.hash ? Result<UnixMillis>(one.term)
                                     : fail(errc::gov_appealed, field::appealed);
    }
    if (appeal.logged_at() >= end_of(one)) break;
    one.appeal = said.hash;
    one.term = appeal.logged_at() + appeal_time;
    return one.term;
  }
  return fail(errc::gov_appeal_moot, field::appealed);
}

UnixMillis term_of_appeal(const State& state, ByteView envelope) {
  const Result<order::Appeal> appeal = order::read_appeal_entry(envelope);
  for (const Suspension& one : state.suspensions)
    if (appeal && one.held && one.appeal == appeal->hash) return one.term;
  return {};
}

bool confirm_suspension(State& state, const order::ProvenOrder& proven, ByteView appeal) {
  Suspension& place = state.suspensions[scope_index(proven.order().stream())];
  if (!place.held || (place.term.value != 0 && is_confirmed(place))) return false;
  if (equal(place.confirmed, appeal)) return false;
  copy_bytes(appeal, place.confirmed);
  place.confirmed_at = proven.logged_at();
  if (place.ended_early && is_confirmed(place)) place.ended_early = false;
  return true;
}

}  // namespace daymark::governor
