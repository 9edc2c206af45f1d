// How restrictions reach a chip and stay with it under the third edition (PROTOCOL §14.4, §14.5).
#include <algorithm>

#include "daymark/governor/denials.h"
#include "daymark/governor/fields_internal.h"
#include "daymark/governor/governor.h"
#include "daymark/order/carried.h"
#include "daymark/order/denial.h"

namespace daymark::governor {

namespace {

using order::RestrictionKind;

/// An enrolment does not repeat the finding's rule.
constexpr std::string_view carried_reason = "The denial dates from before this enrolment.";

void carry_policy(State& state, const order::Restriction& one) {
  if (state.next_policy.held) state.policy = state.next_policy;
  state.next_policy = {true, one.hash, one.from, one.until, one.detail, one.level_least};
  state.mark(order::OrderPlace::policy) = {one.issued, one.hash};
}

void carry_suspension(State& state, const order::Restriction& one) {
  const bool is_for_fleet = one.kind == RestrictionKind::fleet_suspension;
  Suspension& place =
      state.suspensions[scope_index(is_for_fleet ? order::Stream::fleet : order::Stream::chip)];
  place.held = true;
  place.order = one.hash;
  place.logged_at = one.issued;
  place.binds_at = one.from;
  place.until = one.until;
  place.appeal = one.detail;
  place.term = one.appeal_deadline;
  state.mark(is_for_fleet ? order::OrderPlace::fleet_suspension
                          : order::OrderPlace::chip_suspension) = {one.issued, one.hash};
}

}  // namespace

Result<void> Governor::on_edition(cbor::Reader& in, cbor::Writer& out) {
  DAYMARK_CHECK(in.expect_end());
  internal::put_enum(order::newest_edition, out);
  return ok();
}

Result<void> Governor::take_carried(ByteView enrolment) {
  DAYMARK_TRY(const order::EnrolContent content, order::parse_enrol(enrolment));
  auto& carried = work_.start_late<order::CarriedList>();
  DAYMARK_CHECK(order::parse_carried_into(content.carried, carried));
  for (const order::Restriction& one : carried.list()) {
    if (one.is_denial()) {
      add_denial(state_, {true, one.hash, one.issued, one.from, one.until}, carried_reason);
    } else if (one.is_suspension()) {
      carry_suspension(state_, one);
    } else {
      carry_policy(state_, one);
    }
  }
  return ok();
}

/// A finding names no charter, so the chip tries the two that it knows. The one that was in force
/// when the finding was logged counts.
Result<void> Governor::on_finding(cbor::Reader& in, cbor::Writer& out) {
  DAYMARK_TRY(const order::OrderMessage message, read_apply(in));
  DAYMARK_CHECK(require_enrolled());
  if (!state_.third.applies) return fail(errc::order_kind_forbidden, field::finding);
  Result<void> taken = fail(errc::order_charter, field::charter);
  if (state_.other_role != OtherCharter::none) {
    DAYMARK_CHECK(order::parse_charter_into(state_.other, other_));
    taken = take_finding(message, other_);
  }
  if (!taken) DAYMARK_CHECK(take_finding(message, charter_));
  settle();
  was_in_grace_ = judgement().standing == Standing::grace;
  if (changed_) DAYMARK_CHECK(commit());
  out.put_null();
  return ok();
}

Result<void> Governor::take_finding(const order::OrderMessage& message,
                                    const order::Charter& charter) {
  DAYMARK_TRY(const order::ProvenDenial proven,
              order::prove_denial(message, charter, work_.start_proof()));
  const order::DenialContent& content = proven.content();
  if (content.names_chip && content.chip != chip_)
    return fail(errc::gov_not_addressed, field::chip);
  const bool is_replaced = &charter == &charter_ && state_.other_role == OtherCharter::waiting &&
                           proven.logged_at() >= state_.succession.binds_at;
  if (is_replaced) return fail(errc::gov_charter_left, field::charter);
  // A transfer may lead to an earlier edition, under which a finding denies nothing by itself.
  const bool waits = &charter != &charter_ && state_.other_role == OtherCharter::waiting;
  if (waits && charter.edition < order::Edition::third) return fail(errc::order_kind_forbidden);
  DAYMARK_CHECK(hold(charter, proven.logged_at()));
  const DenialPeriod denial{true, proven.hash(), content.decided, proven.from(), proven.until()};
  if (!add_denial(state_, denial, content.rule)) return ok();
  state_.denial.appeal_until = content.appeal_until;
  fit_restrictions();
  note_time(proven.logged_at());
  changed_ = true;
  return ok();
}

/// A restoration ends the denials that were decided no later than it was issued.
bool Governor::take_restoration(const order::ProvenOrder& proven) {
  const UnixMillis issued = proven.order().issued;
  // Nobody vouches for the issue time of an order without a proof. It ends no denial in advance,
  // and none that is over by its issue time, because a postdated one would end every later denial.
  if (proven.is_logged() && issued > state_.third.findings_until) {
    state_.third.findings_until = issued;
    changed_ = true;
  }
  return remove_denials(state_, [&](const DenialPeriod& one) {
    return one.decided <= issued && (proven.is_logged() || issued <= one.until);
  });
}

/// Whether an order under the previous charter still counts. Without a proof, the keys that the
/// amendment replaced could have signed it at any time.
bool Governor::outlives_charter(const order::ProvenOrder& proven) const {
  const order::OrderKind kind = proven.order().kind;
  return state_.third.applies && proven.is_logged() && kind != order::OrderKind::amend &&
         kind != order::OrderKind::transfer;
}

/// Ends the restrictions that the charter names, and shortens the others to its bounds.
void Governor::fit_restrictions() {
  const order::Bounds& bounds = charter_.bounds;
  const UnixMillis now = now_.clock.fresh ? now_.clock.latest : now_.clock.earliest;
  for (Suspension& one : state_.suspensions) {
    if (!one.held) continue;
    one.until = std::min(one.until, one.binds_at + bounds.suspension_longest);
    if (one.is_active())
      one.limit = std::min(one.limit, now + suspension_budget(state_, bounds, now));
    if (!charter_.ends_restriction(one.order)) continue;
    if (one.is_active()) end_suspension(state_, now, bounds.notice);
    one = {};
  }
  for (Policy* const policy : {&state_.policy, &state_.next_policy}) {
    // A policy of the first edition states no end.
    if (policy->held && policy->until.value == 0) {
      policy->until = state_.held_since + longest_restriction(RestrictionKind::policy, charter_);
    }
    if (charter_.ends_restriction(policy->order)) *policy = {};
  }
  remove_denials(state_,
                 [&](const DenialPeriod& one) { return charter_.ends_restriction(one.finding); });
  for (DenialPeriod& one : state_.third.denials)
    one.until = std::min(one.until, one.from + charter_.silence.lapsed_longest);
}

}  // namespace daymark::governor
