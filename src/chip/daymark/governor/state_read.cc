#include "daymark/base/renew.h"
#include "daymark/governor/fields_internal.h"
#include "daymark/governor/state_layout_internal.h"

namespace daymark::governor {

namespace {

using cbor::read_layout;
using cbor::Reader;

/// The two charters alone.
constexpr auto charters_layout =
    cbor::layout<State>(DAYMARK_MEMBER(State, charter, no_field, order::charter_size_max),
                        DAYMARK_MEMBER(State, other, no_field, order::charter_size_max));

/// The version: 1 to 4.
Result<std::uint64_t> enter_state(Reader& in) {
  DAYMARK_TRY(const std::size_t items, in.enter_array(8));
  DAYMARK_TRY(const std::uint64_t version, in.read_unsigned());
  const bool is_known = version >= 1 && version <= 4 && items == (version == 4 ? 8 : 7);
  return is_known ? Result<std::uint64_t>(version) : fail(errc::gov_state);
}

Result<void> read_identity_part(Reader& in, State& out) {
  DAYMARK_CHECK(read_layout(in, internal::identity_layout, out));
  const bool chartered = out.life != Life::unprovisioned;
  const bool other = out.other_role != OtherCharter::none;
  const bool fits = chartered != out.charter.empty() && other != out.other.empty();
  return fits ? ok() : fail(errc::gov_state, field::charter);
}

Result<void> read_history(Reader& in, State& out) {
  DAYMARK_CHECK(in.enter_array_of(10));
  DAYMARK_CHECK(read_layout(in, internal::heads_layout, out));
  DAYMARK_CHECK(internal::read_taken(in, out.taken));
  DAYMARK_CHECK(in.enter_array_of(out.marks.size()));
  for (Mark& mark : out.marks)
    DAYMARK_CHECK(read_layout(in, internal::mark_layout, mark));
  DAYMARK_CHECK(read_layout(in, internal::succession_layout, out.succession));
  return read_layout(in, internal::ages_layout, out);
}

Result<void> read_terms(Reader& in, Terms& out) {
  out.held = !in.next_is_null();
  if (!out.held) return in.read_null();
  DAYMARK_CHECK(in.enter_array_of(2, field::licence));
  DAYMARK_TRY(out.from, internal::read_time(in, field::licence));
  DAYMARK_TRY(const ByteView leaf, in.read_item(field::licence));
  DAYMARK_CHECK(order::parse_leaf_into(leaf, out.leaf));
  return out.leaf.kind == order::LeafKind::licence ? ok() : fail(errc::gov_state, field::licence);
}

Result<void> read_licences(Reader& in, State& out) {
  DAYMARK_CHECK(in.enter_array_of(8));
  DAYMARK_CHECK(read_layout(in, internal::lease_layout, out.lease));
  DAYMARK_CHECK(read_terms(in, out.current));
  DAYMARK_CHECK(read_terms(in, out.next));
  DAYMARK_CHECK(internal::read_denial_and_request(in, out));
  return order::read_request(in, out.asked);
}

Result<void> read_suspensions(Reader& in, State& out) {
  for (std::size_t scope = 0; scope < out.suspensions.size(); ++scope) {
    DAYMARK_CHECK(in.enter_array_of(2));
    DAYMARK_CHECK(read_layout(in, internal::suspension_layout, out.suspensions[scope]));
    DAYMARK_TRY(out.suspended_until[scope], internal::read_time(in, field::time));
  }
  return ok();
}

Result<void> read_restrictions(Reader& in, State& out) {
  DAYMARK_CHECK(in.enter_array_of(7));
  DAYMARK_CHECK(read_suspensions(in, out));
  DAYMARK_CHECK(internal::read_served(in, out));
  for (Policy* policy : {&out.policy, &out.next_policy})
    DAYMARK_CHECK(read_layout(in, internal::policy_layout, *policy));
  for (ApprovedFirmware* firmware : {&out.firmware, &out.next_firmware})
    DAYMARK_CHECK(read_layout(in, internal::firmware_layout, *firmware));
  return ok();
}

Result<void> read_meters(Reader& in, ledger::Peak peak, State& out) {
  DAYMARK_CHECK(read_layout(in, internal::grace_layout, out));
  DAYMARK_TRY(const ByteView ledger, in.read_bytes(0, ledger::SumTree::state_size_max));
  DAYMARK_CHECK(out.ledger.restore(ledger, peak));
  return read_layout(in, internal::usage_layout, out);
}

Result<void> read_refusals(Reader& in, State& out) {
  DAYMARK_TRY(out.refusal_count, in.enter_array(refusals_max));
  for (Refusal& refusal : std::span(out.refusals).first(out.refusal_count))
    DAYMARK_CHECK(read_layout(in, internal::refusal_layout, refusal));
  out.refusal_at = out.refusal_count % refusals_max;
  return out.refusal_count <= out.refusal_total ? ok() : fail(errc::gov_state);
}

Result<void> read_third(Reader& in, ThirdEditionState& out) {
  out.applies = true;
  DAYMARK_CHECK(read_layout(in, internal::third_layout, out));
  DAYMARK_CHECK(in.enter_array_of(out.denials.size()));
  for (DenialPeriod& denial : out.denials)
    DAYMARK_CHECK(read_layout(in, internal::denial_period_layout, denial));
  DAYMARK_CHECK(in.enter_array_of(out.starts.size()));
  for (TermStarts& starts : out.starts)
    DAYMARK_CHECK(read_layout(in, internal::starts_layout, starts));
  DAYMARK_TRY(out.cap_count, in.enter_array(allowance_caps_max));
  for (AllowanceCap& cap : std::span(out.caps).first(out.cap_count))
    DAYMARK_CHECK(read_layout(in, internal::cap_layout, cap));
  return read_terms(in, out.later);
}

/// What differs between the versions.
Result<void> read_law(Reader& in, State& out) {
  DAYMARK_CHECK(read_history(in, out));
  DAYMARK_CHECK(read_licences(in, out));
  return read_restrictions(in, out);
}

}  // namespace

namespace internal {

Result<void> read_denial_and_request(Reader& in, State& out) {
  DAYMARK_CHECK(read_layout(in, chain_layout, out));
  DAYMARK_TRY(const ByteView reason, in.read_bytes(0, order::reason_size_max, field::reason));
  out.denial.reason.assign(reason);
  return read_layout(in, request_layout, out);
}

Result<void> read_served(Reader& in, State& out) {
  DAYMARK_TRY(out.served_count, in.enter_array(served_max));
  for (ServedSpan& span : std::span(out.served).first(out.served_count)) {
    DAYMARK_CHECK(read_layout(in, served_layout, span));
    if (span.end < span.start) return fail(errc::gov_state, field::time);
  }
  return ok();
}

}  // namespace internal

Result<void> read_state(ByteView encoded, ledger::Peak peak, State& out) {
  renew(out, peak);
  Reader in(encoded);
  DAYMARK_TRY(const std::uint64_t version, enter_state(in));
  DAYMARK_CHECK(read_identity_part(in, out));
  DAYMARK_CHECK(version == 1 ? internal::read_first_law(in, out) : read_law(in, out));
  // PROTOCOL §12.4: a chip that is upgraded starts without debt.
  if (version < 3) out.lease.used = std::min(out.lease.used, out.lease.allowance);
  DAYMARK_CHECK(read_meters(in, peak, out));
  DAYMARK_CHECK(read_refusals(in, out));
  if (version == 4) DAYMARK_CHECK(read_third(in, out.third));
  return in.expect_end();
}

Result<void> view_charters(ByteView encoded, State& state) {
  Reader in(encoded);
  DAYMARK_CHECK(enter_state(in));
  DAYMARK_CHECK(in.enter_array_of(7));
  for (int before = 0; before < 3; ++before)
    DAYMARK_CHECK(in.read_item());
  return read_layout(in, charters_layout, state);
}

}  // namespace daymark::governor
