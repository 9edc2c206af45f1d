// Enrolment and orders: the only ways in which anybody changes what a chip may do.
#include <algorithm>
#include <utility>

#include "daymark/governor/denials.h"
#include "daymark/governor/fields_internal.h"
#include "daymark/governor/governor.h"
#include "daymark/governor/terms.h"

namespace daymark::governor {

namespace {

const order::Target* find_target(const order::ScopeContent& scope, const ChipId& chip) {
  const auto targets = scope.target_list();
  const auto found =
      std::ranges::find_if(targets, [&](const order::Target& t) { return t.chip == chip; });
  return found == targets.end() ? nullptr : &*found;
}

}  // namespace

Result<void> Governor::on_enrol_begin(cbor::Reader& in, cbor::Writer& out) {
  DAYMARK_CHECK(in.expect_end());
  if (state_.life != Life::unprovisioned) return fail(errc::gov_enrolled);
  random_.fill(state_.enrol_nonce);
  state_.nonce_drawn = true;
  DAYMARK_CHECK(commit());
  out.put_bytes(state_.enrol_nonce);
  return ok();
}

/// [nonce, charter hash]: agreeing to nothing but that this chip is here now.
Result<void> Governor::on_enrol_answer(cbor::Reader& in, cbor::Writer& out) {
  DAYMARK_TRY(const ByteView charter, in.read_bytes(1, order::charter_size_max, field::charter));
  DAYMARK_CHECK(in.expect_end());
  if (state_.life != Life::unprovisioned) return fail(errc::gov_enrolled);
  if (!state_.nonce_drawn) return fail(errc::gov_no_enrolment, field::nonce);
  DAYMARK_CHECK(order::parse_charter_into(charter, other_));
  cbor::Writer answer(work_.payload());
  answer.open_array(2);
  answer.put_bytes(state_.enrol_nonce);
  answer.put_bytes(other_.hash);
  DAYMARK_TRY(const ByteView payload, answer.finish());
  return put_signed(payload, order::answer_purpose, out);
}

Result<void> Governor::on_enrol(cbor::Reader& in, cbor::Writer& out) {
  DAYMARK_TRY(const EnrolRequest request, read_enrol(in));
  if (state_.life == Life::released) return fail(errc::gov_released);
  if (state_.life != Life::unprovisioned) return fail(errc::gov_enrolled);
  if (!state_.nonce_drawn) return fail(errc::gov_no_enrolment, field::nonce);
  DAYMARK_CHECK(order::parse_charter_into(request.charter, other_));
  order::ProofScratch& scratch = work_.start_proof();
  DAYMARK_CHECK(order::check_policies(other_, scratch.policy));
  const order::EnrolTrust trust{platform_.maker, chip_key_, state_.enrol_nonce};
  DAYMARK_TRY(const order::ProvenOrder proven,
              order::prove_enrol(request.order, other_, trust, scratch));
  DAYMARK_CHECK(pin(request.charter));
  state_.life = Life::enrolled;
  state_.nonce_drawn = false;
  state_.enrol_nonce = Digest{};
  state_.taken = chain_start(state_.fleet, state_.own);
  state_.own = {1, proven.order().hash};
  state_.held_since = proven.logged_at();
  DAYMARK_CHECK(take_carried(proven.content()));
  OrderReceipt receipt;
  chain(proven);
  return finish_order(proven, receipt, out);
}

/// The charter that holds from now on.
Result<void> Governor::pin(ByteView charter) {
  DAYMARK_CHECK(order::parse_charter_into(charter, charter_));
  state_.charter = charter;
  adopt_licence_rules(state_, charter_);
  timekeeper_.adopt(&charter_, now_.clock.earliest);
  return ok();
}

/// What is lawful is never refused for the chip's own state: it has effect or has none.
Result<void> Governor::on_apply(cbor::Reader& in, cbor::Writer& out) {
  DAYMARK_TRY(const order::OrderMessage message, read_apply(in));
  DAYMARK_CHECK(require_enrolled());
  order::ProofScratch& scratch = work_.start_proof();
  DAYMARK_TRY(const order::Charter* const charter, charter_for(message, scratch.order));
  DAYMARK_TRY(const order::ProvenOrder proven, order::prove_order(message, *charter, scratch));
  // A licence grants to leaves: accept_leaf.
  if (proven.order().kind == order::OrderKind::license) return fail(errc::order_kind, field::kind);
  DAYMARK_CHECK(check_addressed(proven, scratch.rest));
  // Nobody vouches for the issue time of what was never logged: it makes no charter bind.
  const UnixMillis logged_at = proven.is_logged() ? proven.logged_at() : UnixMillis{};
  DAYMARK_TRY(const Holding holding, hold(*charter, logged_at));
  OrderReceipt receipt;
  receipt.outcome = ApplyOutcome::without_effect;
  const bool is_inherited = holding == Holding::left && outlives_charter(proven);
  DAYMARK_TRY(const bool taken, holding == Holding::in_force || is_inherited
                                    ? take(proven, receipt)
                                    : take_sibling(proven, receipt));
  if (is_inherited) fit_restrictions();
  if (taken) chain(proven);
  note_position(proven, scratch.rest);
  return finish_order(proven, receipt, out);
}

/// The charter that an order names, of the two that the chip knows: the pinned one, and the one
/// that waits or was left. A chip that comes back late needs both.
Result<const order::Charter*> Governor::charter_for(const order::OrderMessage& message,
                                                    order::SignedOrder& scratch) {
  DAYMARK_CHECK(order::parse_signed_order_into(message.envelope, scratch));
  if (scratch.order.charter == charter_.hash) return &charter_;
  if (state_.other_role == OtherCharter::none) return fail(errc::order_charter, field::charter);
  DAYMARK_CHECK(order::parse_charter_into(state_.other, other_));
  if (scratch.order.charter != other_.hash) return fail(errc::order_charter, field::charter);
  return &other_;
}

/// Whether the charter held when an order under it was logged. One that waits binds here, where the
/// log's time proves that its notice is over: a chip without beacons learns it so.
/// Errors: errc::gov_charter_waiting, errc::gov_charter_left.
Result<Governor::Holding> Governor::hold(const order::Charter& charter, UnixMillis logged_at) {
  if (&charter == &charter_) return Holding::in_force;
  if (state_.other_role == OtherCharter::waiting) {
    if (logged_at < state_.succession.binds_at) {
      return fail(errc::gov_charter_waiting, field::charter);
    }
    bind_charter();
    return Holding::in_force;
  }
  // PROTOCOL §2, transfer: it ends the old fleet's say.
  const bool held = logged_at < state_.left_at && !state_.succession.transfers();
  return held ? Result<Holding>(Holding::left) : fail(errc::gov_charter_left, field::charter);
}

/// Errors: errc::gov_not_addressed.
Result<void> Governor::check_addressed(const order::ProvenOrder& proven,
                                       ContentSpace& space) const {
  if (proven.order().has_prev) return ok();
  if (proven.order().kind == order::OrderKind::transfer) {
    DAYMARK_TRY(const order::TransferContent transfer, order::parse_transfer(proven.content()));
    return transfer.target.chip == chip_ ? ok() : fail(errc::gov_not_addressed, field::targets);
  }
  auto& scope = space.start<order::ScopeContent>();
  DAYMARK_CHECK(order::parse_scope_into(proven.content(), scope));
  return find_target(scope, chip_) != nullptr ? ok()
                                              : fail(errc::gov_not_addressed, field::targets);
}

/// False where the chip knows a later order of this place, or this one already.
Result<bool> Governor::take(const order::ProvenOrder& proven, OrderReceipt& out) {
  const auto place = order::place_of(proven.order());
  if (place) {
    Mark& mark = state_.mark(*place);
    // Each confirmation names an appeal of its own.
    const bool later = is_later(proven.order(), mark);
    if (!later && *place != order::OrderPlace::confirmation) return false;
    // Without a proof the issue time could lie far ahead, too.
    if (later && proven.is_logged()) {
      mark = {proven.order().issued, proven.order().hash};
      changed_ = true;
    }
  }
  switch (proven.order().kind) {
    case order::OrderKind::suspend: return take_suspension(proven, out);
    case order::OrderKind::policy: return take_policy(proven, out);
    case order::OrderKind::firmware: return take_firmware(proven, out);
    case order::OrderKind::resume: return take_resume(proven, out);
    case order::OrderKind::amend: return take_charter(proven, proven.content(), out);
    case order::OrderKind::transfer: return take_transfer(proven, state_.held_since, out);
    case order::OrderKind::release:
      out.outcome = ApplyOutcome::in_effect;
      release();
      return true;
    default: return fail(errc::order_kind, field::kind);
  }
}

Result<bool> Governor::take_suspension(const order::ProvenOrder& proven, OrderReceipt& out) {
  if (proven.order().is_confirmation()) {
    auto& scope = work_.start_late<order::ScopeContent>();
    DAYMARK_CHECK(order::parse_scope_into(proven.content(), scope));
    const bool confirms = confirm_suspension(state_, proven, scope.appeal);
    if (confirms) out.outcome = ApplyOutcome::in_effect;
    return confirms;
  }
  const bool standing = announce_suspension(state_, proven, now_.clock, charter_.bounds.notice);
  const Suspension& place = state_.suspensions[scope_index(proven.order().stream())];
  out.binds_at = place.binds_at;
  out.ends_at = proven.order().until;
  if (standing) out.outcome = ApplyOutcome::announced;
  return standing;
}

/// Without a proof it lifts what the chip knows, and is due again with one.
Result<bool> Governor::take_resume(const order::ProvenOrder& proven, OrderReceipt& out) {
  // A signer's clock that runs years ahead must not lift what comes until then.
  const bool ahead = now_.clock.fresh && proven.order().issued > now_.clock.latest + days(1);
  if (!proven.is_logged() && ahead) return fail(errc::order_unlogged, field::issued);
  const bool lifted = proven.order().is_restoration()
                          ? take_restoration(proven)
                          : lift_suspensions(state_, proven, now_.clock, charter_.bounds.notice);
  out.outcome = lifted ? ApplyOutcome::in_effect : ApplyOutcome::without_effect;
  return lifted;
}

Result<void> Governor::on_appeal(cbor::Reader& in, cbor::Writer& out) {
  DAYMARK_TRY(const order::AppealMessage message, read_appeal(in));
  DAYMARK_CHECK(require_enrolled());
  UnixMillis term = state_.third.applies ? term_of_appeal(state_, message.envelope) : UnixMillis{};
  // PROTOCOL §14.4: an appeal outlives its charter, as its suspension does.
  const bool may_be_inherited = state_.third.applies && state_.other_role == OtherCharter::left;
  if (term.value == 0 && may_be_inherited) {
    DAYMARK_CHECK(order::parse_charter_into(state_.other, other_));
    static_cast<void>(take_appeal(message, other_, term));
  }
  if (term.value == 0) DAYMARK_CHECK(take_appeal(message, charter_, term));
  settle();
  DAYMARK_CHECK(commit());
  write_term(term, out);
  return ok();
}

Result<void> Governor::take_appeal(const order::AppealMessage& message,
                                   const order::Charter& charter, UnixMillis& term) {
  DAYMARK_TRY(const order::ProvenAppeal proven,
              order::prove_appeal(message, charter, work_.start_proof()));
  DAYMARK_CHECK(hold(charter, proven.logged_at()));
  DAYMARK_TRY(term, enter_appeal(state_, proven, charter.bounds.appeal));
  return ok();
}

/// What is in force goes on until the later one binds; programs of either are approved meanwhile.
Result<bool> Governor::take_policy(const order::ProvenOrder& proven, OrderReceipt& out) {
  DAYMARK_TRY(const order::PolicyContent policy, order::parse_policy(proven.content()));
  state_.next_policy = {true,
                        proven.order().hash,
                        proven.binds_at(),
                        proven.order().until,
                        policy.program_root,
                        policy.level_least};
  out.outcome = ApplyOutcome::announced;
  return true;
}

Result<bool> Governor::take_firmware(const order::ProvenOrder& proven, OrderReceipt& out) {
  DAYMARK_TRY(const order::FirmwareContent firmware, order::parse_firmware(proven.content()));
  state_.next_firmware = {true, proven.order().hash, proven.binds_at(), firmware.version,
                          firmware.image};
  out.outcome = ApplyOutcome::announced;
  return true;
}

namespace {

Succession succession_of(const order::ProvenOrder& proven) {
  return {proven.order().kind, proven.order().hash, proven.logged_at(), proven.binds_at()};
}

/// Ends what was ordered since the chip left its previous charter for an amendment that has now
/// lost to an earlier one. `notice` is that of the amendment that lost.
void end_orders_of_lost_amendment(State& state, UnixMillis now, Millis notice) {
  const UnixMillis since = state.left_at;
  for (Suspension& one : state.suspensions) {
    if (!one.held || one.logged_at < since) continue;
    if (one.is_active()) end_suspension(state, now, notice);
    one = {};
  }
  for (Policy* const policy : {&state.policy, &state.next_policy})
    if (policy->binds_at >= since + notice) *policy = {};
  if (state.next_firmware.binds_at >= since + notice) state.next_firmware = {};
  for (Mark& mark : state.marks)
    if (mark.issued >= since) mark = {};
  remove_denials(state, [&](const DenialPeriod& one) { return one.decided >= since; });
  state.third.findings_until = std::min(state.third.findings_until, since - seconds(1));
}

}  // namespace

/// One that the chip obeyed before it was sold back to this fleet is not obeyed again.
Result<bool> Governor::take_transfer(const order::ProvenOrder& proven, UnixMillis since,
                                     OrderReceipt& out) {
  if (proven.logged_at() < since) return false;
  DAYMARK_TRY(const order::TransferContent transfer, order::parse_transfer(proven.content()));
  return take_charter(proven, transfer.charter, out);
}

/// PROTOCOL §2.2: of two that replace one charter the first logged counts.
Result<bool> Governor::take_charter(const order::ProvenOrder& proven, ByteView charter,
                                    OrderReceipt& out) {
  if (equal(charter, state_.charter)) return false;
  const Succession found = succession_of(proven);
  const bool contested = state_.other_role == OtherCharter::waiting;
  if (contested && !found.is_before(state_.succession)) return false;
  out.outcome = ApplyOutcome::announced;
  state_.other = charter;
  state_.other_role = OtherCharter::waiting;
  state_.succession = found;
  return true;
}

/// An order under the charter that was left. Its like are over but for what replaces that charter.
/// An amendment that was logged before the one in force makes the chip step back; a transfer takes
/// it along from where it is.
Result<bool> Governor::take_sibling(const order::ProvenOrder& proven, OrderReceipt& out) {
  const bool transfers = proven.order().kind == order::OrderKind::transfer;
  if (!transfers && proven.order().kind != order::OrderKind::amend) return false;
  if (!succession_of(proven).is_before(state_.succession)) return false;
  if (transfers) return take_transfer(proven, state_.other_since, out);
  std::swap(state_.charter, state_.other);
  state_.held_since = state_.other_since;
  // PROTOCOL §14.4: what was ordered before both amendments outlives either of them.
  end_orders_of_lost_amendment(state_, now_.clock.fresh ? now_.clock.latest : now_.clock.earliest,
                               charter_.bounds.notice);
  enter_charter(true);
  return take_charter(proven, proven.content(), out);
}

/// Positions are a record for readers of the first edition's kind: the highest one taken.
void Governor::note_position(const order::ProvenOrder& proven, ContentSpace& space) {
  const order::Order& order = proven.order();
  std::uint64_t seq = order.seq;
  if (!order.has_prev) {
    seq = position_of(proven, space);
  }
  order::StreamHead& head = order.has_prev ? state_.fleet : state_.own;
  if (seq <= head.seq) return;
  head = {seq, order.hash};
  changed_ = true;
}

std::uint64_t Governor::position_of(const order::ProvenOrder& proven, ContentSpace& space) const {
  if (proven.order().kind == order::OrderKind::transfer) {
    const auto transfer = order::parse_transfer(proven.content());
    return transfer ? transfer->target.seq : 0;
  }
  auto& scope = space.start<order::ScopeContent>();
  if (!order::parse_scope_into(proven.content(), scope)) return 0;
  const order::Target* const target = find_target(scope, chip_);
  return target == nullptr ? 0 : target->seq;
}

void Governor::chain(const order::ProvenOrder& proven) {
  if (proven.is_logged()) note_time(proven.logged_at());
  note_checkpoint(proven);
  state_.taken = chain_order(state_.taken, proven.order().hash);
  changed_ = true;
}

void Governor::note_checkpoint(const order::ProvenOrder& proven) {
  if (proven.checkpoint().size > state_.checkpoint.size) state_.checkpoint = proven.checkpoint();
}

/// Whether an order that was announced still waits.
bool Governor::waits(const Digest& order) const {
  const auto is_this = [&](const auto& one) { return one.held && one.order == order; };
  const bool suspends = std::ranges::any_of(
      state_.suspensions, [&](const Suspension& one) { return is_this(one) && !one.is_active(); });
  const bool succeeds =
      state_.other_role == OtherCharter::waiting && state_.succession.order == order;
  return suspends || succeeds || is_this(state_.next_policy) || is_this(state_.next_firmware);
}

/// Settles what is due already, saves, and signs the receipt: in this order, so that no receipt
/// speaks of what a loss of power could undo.
Result<void> Governor::finish_order(const order::ProvenOrder& proven, OrderReceipt& receipt,
                                    cbor::Writer& out) {
  if (receipt.binds_at.value == 0) receipt.binds_at = proven.binds_at();
  receipt.order = proven.order().hash;
  receipt.kind = proven.order().kind;
  settle();
  if (changed_) DAYMARK_CHECK(commit());
  if (receipt.outcome == ApplyOutcome::announced && !waits(receipt.order)) {
    const Suspension* const active = state_.active();
    const bool in_vain = receipt.kind == order::OrderKind::suspend &&
                         (active == nullptr || active->order != receipt.order);
    receipt.outcome = in_vain ? ApplyOutcome::without_effect : ApplyOutcome::in_effect;
  }
  receipt.chip = chip_;
  receipt.standing = judgement().standing;
  receipt.fleet = state_.fleet;
  receipt.own = state_.own;
  receipt.clock = now_.clock;
  receipt.counter = state_.counter;
  receipt.edition = document_edition(charter_.edition);
  receipt.taken = state_.taken;
  receipt.issued = issue_times(state_);
  DAYMARK_TRY(const ByteView payload, write_order_receipt(receipt, work_.payload()));
  return put_signed(payload, order_receipt_purpose, out);
}

}  // namespace daymark::governor
