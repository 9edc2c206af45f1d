// Reads the state that release 810b736 saved, and converts it to the current form.
//
//   history      [fleet head, own head, checkpoint]
//   licences     [current, next, last leaf, chain, [denial…], request / null]
//   restrictions [[announced…], suspension / null, [served…], policy, firmware, [appealed…]]
//
// That release queued several orders of one kind. For each slot, the one that takes effect last is
// kept, but an active suspension takes precedence. The order feed offers the others again.
#include <algorithm>

#include "daymark/governor/fields_internal.h"
#include "daymark/governor/state_layout_internal.h"

namespace daymark::governor::internal {

namespace {

using cbor::read_layout;
using cbor::Reader;

/// The maximum number of appeals in the list.
constexpr std::size_t appealed_max = 4;

/// An announced order and what it sets.
struct Announcement {
  Announced what;
  Digest digest{};
  std::uint64_t version = 0;
  std::uint8_t level_least = 0;
};

constexpr auto announcement_layout = cbor::layout<Announcement>(
    DAYMARK_MEMBER(Announcement, digest), DAYMARK_MEMBER(Announcement, version),
    DAYMARK_MEMBER(Announcement, level_least, no_field, level_max));

struct ActiveSuspension {
  bool held = false;
  order::Stream stream = order::Stream::fleet;
  Digest order{};
  UnixMillis since;
  UnixMillis until;
};

constexpr auto active_layout = cbor::layout<ActiveSuspension>(
    cbor::option(5, DAYMARK_MEMBER(ActiveSuspension, held)), cbor::items(4),
    DAYMARK_MEMBER(ActiveSuspension, stream, no_field, up_to(order::Stream::chip)),
    DAYMARK_MEMBER(ActiveSuspension, order), DAYMARK_MEMBER(ActiveSuspension, since),
    DAYMARK_MEMBER(ActiveSuspension, until));

constexpr auto first_policy_layout = cbor::layout<State>(
    cbor::items(3), DAYMARK_MEMBER(State, policy.held), DAYMARK_MEMBER(State, policy.program_root),
    DAYMARK_MEMBER(State, policy.level_least, no_field, level_max), cbor::items(2),
    DAYMARK_MEMBER(State, firmware.version), DAYMARK_MEMBER(State, firmware.image));

struct FirstAppeal {
  Digest appeal{};
  Digest order{};
  order::Stream stream = order::Stream::fleet;
  UnixMillis term;
  UnixMillis until;
  bool confirmed = false;
};

constexpr auto appeal_layout = cbor::layout<FirstAppeal>(
    cbor::items(6), DAYMARK_MEMBER(FirstAppeal, appeal), DAYMARK_MEMBER(FirstAppeal, order),
    DAYMARK_MEMBER(FirstAppeal, stream, no_field, up_to(order::Stream::chip)),
    DAYMARK_MEMBER(FirstAppeal, term), DAYMARK_MEMBER(FirstAppeal, until),
    DAYMARK_MEMBER(FirstAppeal, confirmed));

Suspension& place_of(State& state, order::Stream stream) {
  return state.suspensions[scope_index(stream)];
}

void enter(const Announcement& one, State& out) {
  const Announced& what = one.what;
  switch (what.kind) {
    case order::OrderKind::suspend: {
      Suspension& place = place_of(out, what.stream);
      place = {};
      place.held = true;
      place.order = what.order;
      place.binds_at = what.binds_at;
      place.until = what.until;
      break;
    }
    case order::OrderKind::policy:
      out.next_policy = {true, what.order, what.binds_at, {}, one.digest, one.level_least};
      break;
    case order::OrderKind::firmware:
      out.next_firmware = {true, what.order, what.binds_at, one.version, one.digest};
      break;
    default: out.succession = {what.kind, what.order, {}, what.binds_at}; break;
  }
}

Result<void> read_announcements(Reader& in, State& out) {
  DAYMARK_TRY(std::size_t left, in.enter_array(pending_max));
  for (; left > 0; --left) {
    Announcement one;
    DAYMARK_CHECK(in.enter_array_of(8));
    DAYMARK_CHECK(read_announced(in, one.what));
    DAYMARK_CHECK(read_layout(in, announcement_layout, one));
    enter(one, out);
  }
  return ok();
}

Result<void> read_active(Reader& in, State& out) {
  ActiveSuspension active;
  DAYMARK_CHECK(read_layout(in, active_layout, active));
  if (!active.held) return ok();
  Suspension& place = place_of(out, active.stream);
  place = {};
  place.held = true;
  place.order = active.order;
  place.binds_at = place.since = active.since;
  place.until = place.limit = active.until;
  return ok();
}

Result<void> read_appeals(Reader& in, State& out) {
  DAYMARK_TRY(std::size_t left, in.enter_array(appealed_max));
  for (; left > 0; --left) {
    FirstAppeal one;
    DAYMARK_CHECK(read_layout(in, appeal_layout, one));
    Suspension& place = place_of(out, one.stream);
    if (!place.held || place.order != one.order) continue;
    place.until = one.until;
    if (place.is_active()) place.limit = one.until;
    place.appeal = one.appeal;
    place.term = one.term;
    if (one.confirmed) place.confirmed = one.appeal;
  }
  return ok();
}

/// null / [leaf, used]
Result<void> read_licence(Reader& in, Terms& out, TeraOps& used) {
  out.held = !in.next_is_null();
  if (!out.held) return in.read_null();
  DAYMARK_CHECK(in.enter_array_of(2, field::licence));
  DAYMARK_TRY(const ByteView leaf, in.read_bytes(1, order::leaf_size_max, field::licence));
  DAYMARK_CHECK(order::parse_leaf_into(leaf, out.leaf));
  DAYMARK_TRY(used.value, in.read_unsigned(field::licence));
  return out.leaf.kind == order::LeafKind::licence ? ok() : fail(errc::gov_state, field::licence);
}

/// The second licence was waiting for the first to end. Its terms continue to wait, but its
/// validity and allowance apply at once.
Result<void> read_licences(Reader& in, State& out) {
  DAYMARK_CHECK(in.enter_array_of(6));
  TeraOps unused;
  DAYMARK_CHECK(read_licence(in, out.current, out.lease.used));
  DAYMARK_CHECK(read_licence(in, out.next, unused));
  const order::Leaf& leaf = out.current.held ? out.current.leaf : out.next.leaf;
  Lease& lease = out.lease;
  lease.id = leaf.id;
  lease.not_before = leaf.not_before;
  lease.not_after = leaf.not_after;
  lease.allowance = leaf.allowance;
  if (out.current.held && out.next.held) {
    out.next.from = lease.not_after;
    lease.not_after = std::max(lease.not_after, out.next.leaf.not_after);
    lease.allowance.value += std::min(out.next.leaf.allowance.value, ~lease.allowance.value);
  }
  return read_denial_and_request(in, out);
}

}  // namespace

Result<void> read_first_law(Reader& in, State& out) {
  DAYMARK_CHECK(in.enter_array_of(3));
  DAYMARK_CHECK(read_layout(in, heads_layout, out));
  DAYMARK_CHECK(read_licences(in, out));
  DAYMARK_CHECK(in.enter_array_of(6));
  DAYMARK_CHECK(read_announcements(in, out));
  DAYMARK_CHECK(read_active(in, out));
  DAYMARK_CHECK(read_served(in, out));
  DAYMARK_CHECK(read_layout(in, first_policy_layout, out));
  out.firmware.held = out.firmware.version != 0;
  return read_appeals(in, out);
}

}  // namespace daymark::governor::internal
