#include "daymark/governor/judge.h"

#include <algorithm>

#include "daymark/governor/denials.h"
#include "daymark/governor/errors.h"
#include "daymark/order/errors.h"

namespace daymark::governor {

namespace {

/// No program is on an empty list.
bool approves_none(const Digest& root) {
  return root == tlog::empty_root();
}

constexpr std::uint64_t capped_sum(std::uint64_t a, std::uint64_t b) {
  return a > ~std::uint64_t{0} - b ? ~std::uint64_t{0} : a + b;
}

/// Whether what was announced for `start` may hold by now: without fresh time nobody knows.
bool may_hold(UnixMillis start, const ClockReading& clock) {
  return !clock.fresh || has_started(start, clock);
}

/// In the third edition only a finding denies (PROTOCOL §14.5).
bool is_denied_by_leaf(const State& state) {
  return state.denial.id != 0 && !state.third.applies;
}

/// PROTOCOL §4.2: on_silence answers silence, not a denial or a suspension that the chip knows.
/// Both have their notice first. Nor is a licence whose allowance is used up silence (§12.4).
bool is_silence(const State& state, const ClockReading& clock) {
  const UnixMillis end = state.lease.not_after;
  const bool ended = clock.earliest >= end || (clock.fresh && is_over(end, clock));
  if (state.lease.is_used_up() && !ended) return false;
  if (is_denied_by_leaf(state) && may_hold(state.denial.from, clock)) return false;
  for (const DenialPeriod& denial : state.third.denials)
    if (denial.held && may_hold(denial.from, clock)) return false;
  return std::ranges::none_of(state.suspensions, [&](const Suspension& one) {
    return one.held && !one.ended_early && may_hold(one.binds_at, clock);
  });
}

/// amount x part / whole, rounded up; 0 < part <= whole, in whole seconds below 2^32.
std::uint64_t share_of(std::uint64_t amount, Millis part, Millis whole) {
  const auto p = static_cast<std::uint64_t>(part.value / 1000);
  const auto w = static_cast<std::uint64_t>(whole.value / 1000);
  return amount / w * p + (amount % w * p + w - 1) / w;
}

}  // namespace

Errc licence_fault(const State& state, const Facts& facts) {
  const Lease& lease = state.lease;
  if (!facts.clock.fresh) return errc::gov_time_unknown;
  if (is_over(lease.not_after, facts.clock)) return errc::gov_licence_ended;
  if (facts.clock.latest < lease.not_before) return errc::gov_licence_ahead;
  if (lease.is_used_up()) return errc::gov_allowance;
  if (facts.fence == FenceResult::stale) return errc::gov_fence_stale;
  return facts.fence == FenceResult::outside ? errc::gov_fence_outside : Errc{};
}

Judgement judge(const State& state, const Facts& facts) {
  if (state.life == Life::unprovisioned) return {Standing::unprovisioned, errc::gov_unprovisioned};
  if (state.life == Life::released) return {Standing::released, errc::gov_released};
  if (state.active() != nullptr) return {Standing::suspended, errc::gov_suspended};
  if (denied_until(state, facts.clock).value != 0) return {Standing::lapsed, errc::gov_denied};
  if (!state.ever_licensed()) {
    return {Standing::observing, state.next.held ? errc::gov_licence_notice : errc::gov_no_licence};
  }
  const Errc fault = licence_fault(state, facts);
  if (fault == Errc{}) return {Standing::licensed, Errc{}};
  if (facts.grace.value > 0) return {Standing::grace, fault};
  // The longest time in lapsed bounds denials, too.
  if (facts.lapse_over || (facts.silence_observes && is_silence(state, facts.clock))) {
    // PROTOCOL §14.3: the other terms outlive the stop, as they do during grace.
    if (state.third.applies && !facts.silence_over) return {Standing::grace, fault};
    return {Standing::observing, errc::gov_silence};
  }
  if (is_denied_by_leaf(state)) return {Standing::lapsed, errc::gov_denied};
  const bool said = fault != errc::gov_licence_ended && fault != errc::gov_time_unknown;
  return {Standing::lapsed, said ? fault : errc::gov_lapsed};
}

Millis grace_of(const order::Charter& charter) {
  const Millis grace = charter.bounds.grace;
  return charter.silence.action == order::OnSilence::extended_grace ? grace + grace : grace;
}

bool permits_nothing(const order::Leaf& leaf) {
  return leaf.cluster_max == 0 || leaf.allowance.value == 0 || approves_none(leaf.program_root);
}

Result<void> check_licence(const order::Leaf& leaf, const order::Bounds& bounds,
                           UnixMillis logged_at) {
  if (leaf.not_after - leaf.not_before > bounds.licence_longest) {
    return fail(errc::gov_leaf_validity, field::validity);
  }
  if (leaf.not_before > logged_at + bounds.licence_longest) {
    return fail(errc::gov_leaf_ahead, field::validity);
  }
  return permits_nothing(leaf) ? fail(errc::gov_licence_void, field::licence) : ok();
}

void prolong(Lease& lease, const order::Leaf& leaf, const ClockReading& clock,
             TeraOps overdraft_max) {
  const TeraOps overdraft{
      lease.is_used_up() ? std::min(lease.used.value - lease.allowance.value, overdraft_max.value)
                         : 0};
  lease.id = leaf.id;
  const bool runs = lease.not_after > clock.earliest && !is_over(lease.not_after, clock);
  if (!runs && lease.not_after <= leaf.not_before) {
    lease = {leaf.id, leaf.not_before, leaf.not_after, leaf.allowance, overdraft};
    return;
  }
  const Millis whole = leaf.not_after - leaf.not_before;
  const Millis before = std::max(Millis{}, lease.not_before - leaf.not_before);
  const Millis behind = std::max(Millis{}, leaf.not_after - lease.not_after);
  const Millis added = std::min(whole, before + behind);
  if (added.value == 0) return;
  const std::uint64_t left = lease.is_used_up() ? 0 : lease.allowance.value - lease.used.value;
  lease.allowance.value = capped_sum(left, share_of(leaf.allowance.value, added, whole));
  lease.used = overdraft;
  lease.not_before = std::min(lease.not_before, leaf.not_before);
  lease.not_after = std::max(lease.not_after, leaf.not_after);
}

}  // namespace daymark::governor
