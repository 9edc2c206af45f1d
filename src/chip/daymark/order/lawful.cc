#include "daymark/order/lawful.h"

#include <bit>

#include "daymark/order/errors.h"
#include "daymark/order/lawful_internal.h"
#include "daymark/order/load_internal.h"

namespace daymark::order {

namespace {

/// An order must be logged within this time of its issue, so that nobody can stockpile signed
/// restrictions.
constexpr Millis life_longest(Edition edition) {
  return edition == Edition::first ? days(365) : days(14);
}

/// How long after its issue an order may start. A pending order must not block later ones for long.
Millis ahead_longest(const Charter& charter) {
  return charter.edition == Edition::first ? days(365) : charter.bounds.notice + days(30);
}

/// How far a signer's clock may be ahead of the log's. The latest issued order of a kind wins, so a
/// postdated one would block all others.
constexpr Millis issue_ahead = days(1);
constexpr Millis policy_longest = days(365);

constexpr bool always_fleet(OrderKind kind) {
  return kind == OrderKind::policy || kind == OrderKind::firmware || kind == OrderKind::amend;
}

/// PROTOCOL §2: a release must name its chips, because the release of a whole fleet could not be
/// undone.
constexpr bool never_fleet(OrderKind kind) {
  return kind == OrderKind::enrol || kind == OrderKind::transfer || kind == OrderKind::license ||
         kind == OrderKind::release;
}

Result<void> check_form(const OrderCase& what) {
  const Order& order = what.order->order;
  if (order.fleet != what.charter->fleet) return fail(errc::order_charter, field::fleet);
  if (order.charter != what.charter->hash) return fail(errc::order_charter, field::charter);
  if (order.has_batch_root != (order.kind == OrderKind::license)) {
    return fail(errc::order_malformed, field::batch_root);
  }
  const bool fits = order.has_prev ? !never_fleet(order.kind) : !always_fleet(order.kind);
  if (!fits) return fail(errc::order_scope, field::targets);
  if (what.disclosed == nullptr) return ok();
  const Disclosed& disclosed = *what.disclosed;
  const bool committed = commit(disclosed.salt, disclosed.content) == order.commitment;
  return committed ? ok() : fail(errc::order_commitment, field::commitment);
}

Result<void> check_quorum(const OrderCase& what, tlog::MemberSet signers, PolicySpace& space) {
  const OrderKind kind = what.order->order.kind;
  auto& quorum = space.start<tlog::Policy>();
  DAYMARK_CHECK(internal::load_quorum(*what.charter, kind, quorum));
  if (what.unfinished) return ok();
  if (!quorum.met_by(signers)) return fail(errc::order_quorum, field::parties);
  const bool final = kind == OrderKind::release && what.charter->edition >= Edition::second;
  if (final && (std::popcount(signers) < 2 || !internal::owner_signed(*what.charter, signers))) {
    return fail(errc::order_quorum, field::parties);
  }
  return is_restriction(kind) ? internal::check_parties(quorum, signers) : ok();
}

/// PROTOCOL §2.6: an order must be logged before it expires, unless its kind can take effect
/// without the log.
Result<void> check_issue(const OrderCase& what) {
  const Order& o = what.order->order;
  if (o.issued > what.logged.latest + issue_ahead) return fail(errc::order_bounds, field::issued);
  if (o.not_before > o.issued + ahead_longest(*what.charter)) {
    return fail(errc::order_bounds, field::not_before);
  }
  if (o.kind == OrderKind::resume) return ok();
  if (o.expires <= o.issued || o.expires > o.issued + life_longest(what.charter->edition)) {
    return fail(errc::order_bounds, field::expires);
  }
  const bool late = what.logged.earliest >= o.expires && !what.charter->binds_unlogged(o.kind);
  return late ? fail(errc::order_expired, field::expires) : ok();
}

/// Principle 6: a restriction must have an end, which must be after its start.
Result<void> check_end(const OrderCase& what) {
  const Order& o = what.order->order;
  const Bounds& bounds = what.charter->bounds;
  if (o.is_restoration() && what.charter->edition >= Edition::third) return ok();
  const bool suspends = o.kind == OrderKind::suspend;
  const bool ends =
      suspends || (o.kind == OrderKind::policy && what.charter->edition >= Edition::second);
  if (!ends) return o.until.value == 0 ? ok() : fail(errc::order_bounds, field::until);
  if (o.is_confirmation()) {
    return o.not_before.value == 0 ? ok() : fail(errc::order_bounds, field::not_before);
  }
  const Millis longest = suspends ? bounds.suspension_longest : policy_longest;
  const bool fits = o.until > binding_time(o, bounds, what.logged.earliest) &&
                    o.until - binding_time(o, bounds, what.logged.latest) <= longest;
  return fits ? ok() : fail(errc::order_bounds, field::until);
}

}  // namespace

namespace internal {

Result<tlog::MemberSet> signers_of(const cbor::Sign& envelope, std::string_view purpose,
                                   const Charter& charter) {
  tlog::MemberSet signers = 0;
  for (const cbor::SignerEntry& signer : envelope.signer_list()) {
    const auto index = charter.party_of(signer.key);
    if (!index) return fail(errc::order_signer_unknown, field::parties);
    const tlog::MemberSet bit = tlog::MemberSet{1} << *index;
    if ((signers & bit) != 0) return fail(errc::order_signer_duplicate, field::parties);
    const Party& party = charter.parties[*index];
    const bool by_key = crypto::key_id(party.key) == signer.key;
    DAYMARK_CHECK(cbor::verify_signer(envelope, signer, purpose, by_key ? party.key : party.spare));
    signers |= bit;
  }
  return signers;
}

Result<void> check_parties(const tlog::Policy& quorum, tlog::MemberSet signers) {
  for (tlog::MemberSet left = signers; left != 0; left &= left - 1) {
    const tlog::MemberSet one = left & (~left + 1);
    if (quorum.met_by(one)) return fail(errc::order_one_party, field::parties);
  }
  return ok();
}

bool owner_signed(const Charter& charter, tlog::MemberSet signers) {
  for (std::size_t i = 0; i < charter.party_count; ++i) {
    const bool here = (signers >> i & 1U) != 0;
    if (here && charter.parties[i].role == Role::owner) return true;
  }
  return false;
}

}  // namespace internal

UnixMillis binding_time(const Order& order, const Bounds& bounds, UnixMillis logged_at) {
  // A confirmation needs no notice period, because its suspension has had one.
  if (is_relief(order.kind) || order.is_confirmation()) return logged_at;
  const bool waits = is_restriction(order.kind);
  const UnixMillis earliest = waits ? std::max(logged_at, order.issued) + bounds.notice : logged_at;
  return std::max(earliest, order.not_before);
}

Result<Lawful> check_lawful(const OrderCase& what, PolicySpace& policy,
                            decltype(ProofScratch::rest)& rest) {
  DAYMARK_CHECK(check_form(what));
  Lawful out;
  DAYMARK_TRY(out.signers,
              internal::signers_of(what.order->envelope, order_purpose, *what.charter));
  DAYMARK_CHECK(check_quorum(what, out.signers, policy));
  DAYMARK_CHECK(check_issue(what));
  DAYMARK_CHECK(check_end(what));
  out.binds_at = binding_time(what.order->order, what.charter->bounds, what.logged.latest);
  if (what.disclosed == nullptr) return out;
  DAYMARK_CHECK(internal::check_content({what, out, policy, rest}));
  return out;
}

}  // namespace daymark::order
