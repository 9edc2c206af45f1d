// Renewal requests and licence leaves (PROTOCOL §3, §4).
#include <algorithm>

#include "daymark/base/renew.h"
#include "daymark/governor/denials.h"
#include "daymark/governor/fields_internal.h"
#include "daymark/governor/governor.h"
#include "daymark/governor/terms.h"

namespace daymark::governor {

/// One open request, the same bytes for whoever asks (PROTOCOL §3.1): neither a second agent nor a
/// restart costs the leaf that answers it.
Result<void> Governor::on_renew(cbor::Reader& in, cbor::Writer& out) {
  DAYMARK_CHECK(in.expect_end());
  DAYMARK_CHECK(require_enrolled());
  if (!state_.request_held || state_.asked.chip != chip_) {
    order::RenewalRequest& request = state_.asked;
    renew(request);
    request.chip = chip_;
    random_.fill(request.nonce);
    request.fleet = state_.fleet;
    request.own = state_.own;
    request.ledger = ledger::head_hash(state_.ledger.head());
    request.counter = state_.counter + 1;
    request.licence = state_.last_leaf;
    request.edition = document_edition(charter_.edition);
    request.issued = issue_times(state_);
    changed_ = true;
  }
  DAYMARK_TRY(const ByteView payload, order::write_request(state_.asked, work_.payload()));
  DAYMARK_TRY(const ByteView signed_bytes,
              cbor::make_sign1(payload, order::renewal_purpose, platform_.chip, work_.document()));
  state_.request = order::request_hash(signed_bytes);
  state_.request_held = true;
  if (changed_) DAYMARK_CHECK(commit());
  out.put_bytes(signed_bytes);
  return ok();
}

Result<void> Governor::on_accept_leaf(cbor::Reader& in, cbor::Writer& out) {
  DAYMARK_TRY(const LeafRequest request, read_leaf_request(in));
  DAYMARK_CHECK(require_enrolled());
  order::ProofScratch& scratch = work_.start_proof();
  DAYMARK_TRY(const order::Charter* const charter, charter_for(request.batch, scratch.order));
  DAYMARK_TRY(const order::ProvenOrder batch, order::prove_order(request.batch, *charter, scratch));
  DAYMARK_TRY(const auto path, unpack_path(request.path, scratch.policy.start<PathSpace>()));
  DAYMARK_TRY(const order::ProvenLeaf proven,
              order::prove_leaf(request.leaf, {request.index, path}, batch,
                                scratch.rest.start<order::Leaf>()));
  DAYMARK_CHECK(check_leaf(proven.leaf(), *charter));
  DAYMARK_TRY(const Holding holding, hold(*charter, batch.logged_at()));
  // Its issue times are those of orders under its own charter.
  const bool behind = !order::reaches(issue_times(state_), proven.leaf().issued);
  if (holding == Holding::in_force && behind) {
    return fail(errc::gov_leaf_position, field::issued);
  }
  DAYMARK_TRY(const LeafOutcome outcome, take_leaf(proven.leaf(), batch.logged_at()));
  if (state_.third.applies)
    state_.third.heard_at = std::max(state_.third.heard_at, batch.logged_at());
  state_.last_leaf = proven.leaf().id;
  state_.request_held = false;
  state_.request = Digest{};
  if (outcome != LeafOutcome::denied) {
    state_.licence_chain = chain_licence(state_.licence_chain, proven.hash());
  }
  note_checkpoint(batch);
  note_time(batch.logged_at());
  settle();
  // The time until the next request is not the grace's any more.
  was_in_grace_ = judgement().standing == Standing::grace;
  track_lapse();
  DAYMARK_CHECK(commit());
  write_leaf_answer({outcome, proven.leaf().id, proven.leaf().denial_reason}, out);
  return ok();
}

/// PROTOCOL §3.1: a leaf answers the one request that this chip still holds.
Result<void> Governor::check_leaf(const order::Leaf& leaf, const order::Charter& charter) const {
  if (leaf.chip != chip_) return fail(errc::gov_leaf_chip, field::chip);
  if (!state_.request_held) return fail(errc::gov_no_request, field::request);
  if (leaf.request != state_.request) return fail(errc::gov_leaf_request, field::request);
  // Only a leaf of its own edition states what has to be taken first.
  return leaf.edition == document_edition(charter.edition)
             ? ok()
             : fail(errc::leaf_malformed, field::version);
}

Result<LeafOutcome> Governor::take_leaf(const order::Leaf& leaf, UnixMillis logged_at) {
  if (leaf.kind == order::LeafKind::licence) return take_licence(leaf, logged_at);
  // PROTOCOL §14.5: only the finding denies. The leaf shows that there is no silence.
  if (state_.third.applies) return LeafOutcome::denied;
  // PROTOCOL §4.2: every batch repeats a denial, so only the first one starts the notice period.
  if (state_.denial.id == 0) state_.denial.from = logged_at + charter_.bounds.notice;
  state_.denial.id = leaf.id;
  state_.denial.reason.assign(bytes_of(leaf.denial_reason));
  state_.denial.finding = leaf.finding;
  state_.denial.appeal_until = leaf.appeal_until;
  return LeafOutcome::denied;
}

/// PROTOCOL §2.4: nothing is taken away by a grant.
Result<LeafOutcome> Governor::take_licence(const order::Leaf& leaf, UnixMillis logged_at) {
  DAYMARK_CHECK(check_licence(leaf, charter_.bounds, logged_at));
  // PROTOCOL §12.3: terms that this chip can never meet would be a stop without an end.
  if (leaf.level_least > static_cast<std::uint8_t>(platform_.level)) {
    return fail(errc::gov_licence_void, field::licence);
  }
  if (is_over(leaf.not_after, now_.clock)) return fail(errc::gov_leaf_over, field::validity);
  const bool observed = judgement().standing == Standing::observing;
  if (!has_denial(state_)) renew(state_.denial);
  if (state_.third.applies) add_allowance_cap(state_, leaf, logged_at + charter_.bounds.notice);
  const ChipMillis grace_span{static_cast<std::uint64_t>(charter_.bounds.grace.value)};
  prolong(state_.lease, leaf, now_.clock, ledger::most_operations(platform_.peak, grace_span));
  if (!state_.lease.is_used_up()) {
    state_.emergency.granted = Millis{};
    // A chip that was carried out of its fence would have grace for ever.
    const FenceResult shown = fence();
    if (shown == FenceResult::none || shown == FenceResult::inside) {
      state_.grace_left = std::max(Millis{}, grace_of(charter_) - reserved_);
    }
  } else if (observed) {
    extend_grace_to_notice();
  }
  const bool at_once = enter_terms(state_, leaf, logged_at + charter_.bounds.notice);
  return at_once ? LeafOutcome::current : LeafOutcome::queued;
}

/// More of what grace is: powered time that grants no more than the last licence did.
Result<void> Governor::on_emergency(cbor::Reader& in, cbor::Writer& out) {
  DAYMARK_TRY(const ByteView message, in.read_bytes(1, order::emergency_size_max, field::envelope));
  DAYMARK_CHECK(in.expect_end());
  DAYMARK_CHECK(require_enrolled());
  DAYMARK_TRY(const order::EmergencyGrant grant, order::verify_emergency(message, charter_));
  DAYMARK_CHECK(check_emergency(grant));
  state_.emergency.newest = grant.issued;
  state_.emergency.granted = state_.emergency.granted + grant.span;
  state_.emergency.total = state_.emergency.total + grant.span;
  state_.grace_left = state_.grace_left + grant.span;
  track_lapse();
  DAYMARK_CHECK(commit());
  internal::put_span(grace(), out);
  return ok();
}

/// Each grant counts once. The second edition names what was granted before; by the first one's
/// issue times a grant from the future would keep off all others until then.
Result<void> Governor::check_new(const order::EmergencyGrant& grant) const {
  const bool second = grant.edition >= order::Edition::second;
  const bool ahead = now_.clock.fresh && grant.issued > now_.clock.latest + days(1);
  const bool fresh = second ? grant.before == state_.emergency.total
                            : grant.issued > state_.emergency.newest && !ahead;
  return fresh ? ok() : fail(errc::gov_emergency_old, field::issued);
}

Result<void> Governor::check_emergency(const order::EmergencyGrant& grant) const {
  if (grant.chip != chip_) return fail(errc::gov_not_addressed, field::chip);
  if (!state_.ever_licensed()) return fail(errc::gov_no_licence, field::licence);
  // A quorum's suspension is not the owner's to lift: that is what `resume` is for.
  if (state_.active() != nullptr) return fail(errc::gov_suspended);
  if (denied_until(state_, now_.clock).value != 0) return fail(errc::gov_denied);
  DAYMARK_CHECK(check_new(grant));
  const Millis most = hours(std::int64_t{charter_.emergency_chip_hours});
  if (state_.emergency.granted + grant.span > most) return fail(errc::gov_emergency_spent);
  return ok();
}

}  // namespace daymark::governor
