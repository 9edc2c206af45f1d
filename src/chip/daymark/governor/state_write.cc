#include "daymark/governor/fields_internal.h"
#include "daymark/governor/state_layout_internal.h"

namespace daymark::governor {

namespace {

using cbor::put_layout;
using cbor::Writer;

/// [fleet head, own head, checkpoint, taken, [mark…], succession, held since, other since, past
/// sunset, denied from]
void put_history(const State& state, Writer& out) {
  out.open_array(10);
  put_layout(out, internal::heads_layout, state);
  internal::put_taken(state.taken, out);
  out.open_array(state.marks.size());
  for (const Mark& mark : state.marks)
    put_layout(out, internal::mark_layout, mark);
  put_layout(out, internal::succession_layout, state.succession);
  put_layout(out, internal::ages_layout, state);
}

/// null / [from, leaf]
void put_terms(const Terms& terms, Writer& out) {
  if (!terms.held) return out.put_null();
  out.open_array(2);
  internal::put_time(terms.from, out);
  order::put_leaf(terms.leaf, out);
}

/// [lease, current, next, last leaf, chain, [denial…], request / null, what was asked]
void put_licences(const State& state, Writer& out) {
  out.open_array(8);
  put_layout(out, internal::lease_layout, state.lease);
  put_terms(state.current, out);
  put_terms(state.next, out);
  put_layout(out, internal::chain_layout, state);
  out.put_bytes(state.denial.reason.view());
  put_layout(out, internal::request_layout, state);
  order::put_request(state.asked, out);
}

/// [[suspension, ended]…, [served…], policy, next policy, firmware, next firmware]
void put_restrictions(const State& state, Writer& out) {
  out.open_array(7);
  for (std::size_t scope = 0; scope < state.suspensions.size(); ++scope) {
    out.open_array(2);
    put_layout(out, internal::suspension_layout, state.suspensions[scope]);
    internal::put_time(state.suspended_until[scope], out);
  }
  out.open_array(state.served_count);
  for (const ServedSpan& span : std::span(state.served).first(state.served_count))
    put_layout(out, internal::served_layout, span);
  for (const Policy* policy : {&state.policy, &state.next_policy})
    put_layout(out, internal::policy_layout, *policy);
  for (const ApprovedFirmware* firmware : {&state.firmware, &state.next_firmware})
    put_layout(out, internal::firmware_layout, *firmware);
}

/// [grace left, lapsed since, floor, ledger, usage end, newest emergency, granted, total]
void put_meters(const State& state, Writer& out) {
  put_layout(out, internal::grace_layout, state);
  state.ledger.save(out);
  put_layout(out, internal::usage_layout, state);
}

/// [[code, op, when]…], oldest first
void put_refusals(const State& state, Writer& out) {
  out.open_array(state.refusal_count);
  const std::size_t oldest = state.refusal_at + refusals_max - state.refusal_count;
  for (std::size_t i = 0; i < state.refusal_count; ++i)
    put_layout(out, internal::refusal_layout, state.refusals[(oldest + i) % refusals_max]);
}

void put_third(const ThirdEditionState& third, Writer& out) {
  put_layout(out, internal::third_layout, third);
  out.open_array(third.denials.size());
  for (const DenialPeriod& denial : third.denials)
    put_layout(out, internal::denial_period_layout, denial);
  out.open_array(third.starts.size());
  for (const TermStarts& starts : third.starts)
    put_layout(out, internal::starts_layout, starts);
  out.open_array(third.cap_count);
  for (const AllowanceCap& cap : std::span(third.caps).first(third.cap_count))
    put_layout(out, internal::cap_layout, cap);
  put_terms(third.later, out);
}

}  // namespace

void put_state(const State& state, Writer& out) {
  if (state.third.applies) {
    out.open_array(8);
    out.put_unsigned(4);
  } else {
    out.open_array(7);
    out.put_unsigned(3);
  }
  put_layout(out, internal::identity_layout, state);
  put_history(state, out);
  put_licences(state, out);
  put_restrictions(state, out);
  put_meters(state, out);
  put_refusals(state, out);
  if (state.third.applies) put_third(state.third, out);
}

order::IssueTimes issue_times(const State& state) {
  order::IssueTimes out{};
  for (std::size_t i = 0; i < out.size(); ++i)
    out[i] = state.marks[i].issued;
  return out;
}

Result<ByteView> write_state(const State& state, MutableBytes out) {
  Writer writer(out);
  put_state(state, writer);
  return writer.finish();
}

}  // namespace daymark::governor
