#include "daymark/agent/agent.h"

#include <array>
#include <memory>
#include <set>
#include <span>

#include "daymark/agent/burst.h"
#include "daymark/agent/metering/metering_state.h"
#include "daymark/authority/client/mailbox.h"
#include "daymark/authority/protocol/host_claim.h"
#include "daymark/base/timer.h"
#include "daymark/governor/errors.h"
#include "daymark/order/errors.h"
#include "daymark/order/finding.h"
#include "daymark/order/leaf.h"
#include "daymark/order/named.h"

namespace daymark::agent {

namespace {

/// The governor behind its client, as the ranging client wants it.
class ClientPort final : public GovernorPort {
 public:
  /// `own_socket` says whether the governor's process may have one, and learns that it has not: it
  /// is asked once.
  ClientPort(const AgentPeers& peers, bool& own_socket, const std::stop_token& stop)
      : client_(*peers.governor), host_(peers.host), own_socket_(own_socket), stop_(stop) {}

  Outcome<std::vector<Byte>> open(std::size_t beacon) override {
    return client_.open_ranging(static_cast<std::uint8_t>(beacon));
  }

  Outcome<void> accept(std::size_t beacon, ByteView welcome) override {
    return client_.accept_welcome(static_cast<std::uint8_t>(beacon), welcome);
  }

  Outcome<ranging::AnswerTag> answer(std::size_t beacon, std::uint32_t number,
                                     const ranging::Challenge& challenge) override {
    return client_.answer(static_cast<std::uint8_t>(beacon), number, challenge);
  }

  Outcome<void> deliver(std::size_t beacon, ByteView receipt) override {
    const auto reading = client_.accept_receipt(static_cast<std::uint8_t>(beacon), receipt);
    return reading ? Outcome<void>{} : std::unexpected(reading.error());
  }

  std::optional<Outcome<std::vector<Byte>>> run_session(const BeaconRoute& route,
                                                        const RangingPatience& patience) override {
    if (!host_ || !own_socket_) return std::nullopt;
    auto done = ask_burst(host_, route, patience, stop_);
    own_socket_ = done.has_value();
    return done;
  }

 private:
  governor::Client& client_;
  const governor::Transport& host_;
  bool& own_socket_;
  const std::stop_token& stop_;
};

/// The hash of the request that a leaf answers.
Result<Digest> answered_request(ByteView leaf) {
  const auto parsed = std::make_unique<order::Leaf>();
  DAYMARK_TRY(*parsed, order::parse_leaf(leaf));
  return parsed->request;
}

/// What the agent reads of an order.
struct OrderLabel {
  order::OrderKind kind = order::OrderKind::suspend;
  bool fleet = false;
  Digest charter{};
  std::optional<Digest> next;  ///< hash of the charter that it brings
};

Result<std::optional<Digest>> next_charter(order::OrderKind kind, ByteView content) {
  DAYMARK_TRY(const ByteView charter, order::named_charter(kind, content));
  return charter.empty() ? std::optional<Digest>{} : std::optional(crypto::sha256(charter));
}

Result<OrderLabel> label_of(const governor::OrderParts& parts) {
  DAYMARK_TRY(const order::SignedOrder parsed, order::parse_signed_order(parts.envelope));
  OrderLabel out{
      parsed.order.kind, parsed.order.stream() == order::Stream::fleet, parsed.order.charter, {}};
  DAYMARK_TRY(out.next, next_charter(parsed.order.kind, parts.content));
  return out;
}

/// Which orders concern a chip: those under its charter and under the ones that follow, and
/// whatever else replaced the charter before. An old authority hands out the others as well, the
/// chip's enrolment among them, and the chip would refuse them.
class Relevance {
 public:
  Relevance(std::span<const Result<OrderLabel>> orders, const Digest& held) : known_{held} {
    for (const Result<OrderLabel>& order : orders) {
      if (!order || !order->next) continue;
      if (*order->next == held) left_ = order->charter;
      if (known_.contains(order->charter)) known_.insert(*order->next);
    }
  }

  [[nodiscard]] bool covers(const OrderLabel& order) const {
    if (order.kind == order::OrderKind::enrol) return false;
    return known_.contains(order.charter) || (order.next && order.charter == left_);
  }

 private:
  std::set<Digest> known_;
  std::optional<Digest> left_;
};

/// By its bytes and by whether it has a proof: a relief without one is due again with it.
Digest key_of(const governor::OrderParts& order) {
  const std::array<Byte, 1> proven{order.proof.empty() ? Byte{0} : Byte{1}};
  const std::array<ByteView, 2> parts{proven, order.envelope};
  return crypto::sha256(parts);
}

Digest key_of(const governor::LeafParts& leaf) {
  const std::array<ByteView, 2> parts{leaf.leaf, leaf.batch.envelope};
  return crypto::sha256(parts);
}

/// Governors of this version obey no positions, and refuse nothing for them.
bool obeys_positions(Errc refusal) {
  return refusal == errc::order_stream || refusal == errc::gov_replayed;
}

}  // namespace

Outcome<void> Agent::cycle(const std::stop_token& stop) {
  ++state_.cycle;
  state_.time = peers_.clock->now();
  state_.problems.clear();
  state_.absent = peers_.is_absent && peers_.is_absent();
  if (peers_.metering) state_.metering = peers_.metering();
  stop_ = stop;
  DAYMARK_TRY(const governor::Identity identity, peers_.governor->identify());
  state_.chip = crypto::chip_id(identity.chip);
  DAYMARK_CHECK(refresh());
  if (!enrolled()) return {};
  if (!released()) {
    owes_attestation_ = true;
    step("ranging", range(stop));
  }

  struct Step {
    const char* name = nullptr;
    Outcome<void> (Agent::*run)() = nullptr;
    /// A released GPU confirms that and is metered, and asks for nothing.
    bool after_release = false;
  };

  static constexpr std::array steps{
      Step{"orders", &Agent::carry_orders},          Step{"appeals", &Agent::carry_appeals},
      Step{"receipts", &Agent::post_receipts, true}, Step{"renewal", &Agent::renew},
      Step{"meter", &Agent::read_meter, true},       Step{"attestation", &Agent::attest, true}};
  for (const Step& next : steps) {
    if (stop.stop_requested()) break;
    if (next.after_release || !released()) step(next.name, (this->*next.run)());
  }
  state_.usage_backlog = backlog_.size();
  return refresh();
}

void Agent::set_beacons(std::vector<BeaconRoute> beacons) {
  for (BeaconRoute& route : beacons) {
    const auto local = options_.beacon_addresses.find(route.address);
    if (local != options_.beacon_addresses.end()) route.address = local->second;
  }
  const auto is_same = [](const BeaconRoute& one, const BeaconRoute& other) {
    return one.beacon == other.beacon && one.address == other.address;
  };
  if (!std::ranges::equal(beacons, options_.beacons, is_same)) ranged_at_ = {};
  options_.beacons = std::move(beacons);
}

void Agent::step(const char* name, Outcome<void> done) {
  if (!done) state_.problems.push_back({name, std::move(done).error()});
}

bool Agent::enrolled() const {
  return state_.status.status.standing != governor::Standing::unprovisioned;
}

bool Agent::released() const {
  return state_.status.status.standing == governor::Standing::released;
}

Outcome<void> Agent::refresh() {
  DAYMARK_TRY(state_.status, peers_.governor->status());
  const governor::Status& status = state_.status.status;
  fence_.note_status(status);
  state_.watches_fence = fence_.interval().has_value();
  state_.denial = status.denied == 0 ? "" : status.denial_reason;
  if (status.denied == 0) {
    state_.appeal_until = {};
    state_.finding = {};
  }
  return {};
}

Outcome<void> Agent::range(const std::stop_token& stop) {
  const governor::Status& status = state_.status.status;
  const bool is_due =
      !status.clock.fresh || has_elapsed(options_.ranging_period, ranged_at_, state_.time);
  const std::optional<Millis> for_fence = fence_.interval();
  if (!is_due && !(for_fence && has_elapsed(*for_fence, ranged_at_, state_.time))) return {};
  ClientPort port(peers_, own_socket_, stop);
  std::vector<std::vector<Byte>> receipts;
  std::optional<Failure> missing;
  for (const BeaconRoute& route : options_.beacons) {
    if (stop.stop_requested()) break;
    Outcome<std::vector<Byte>> receipt = range_with(route, port, options_.patience, stop);
    if (receipt) {
      receipts.push_back(*std::move(receipt));
    } else if (!stop.stop_requested()) {
      missing = std::move(receipt).error();
    }
  }
  if (!receipts.empty()) {
    ranged_at_ = state_.time;
    fence_.note_receipts(receipts);
  }
  // The authority does not need every measurement that a tight geofence causes.
  if (!receipts.empty() && (is_due || has_elapsed(minutes(10), ranging_posted_at_, state_.time))) {
    ranging_posted_at_ = state_.time;
    DAYMARK_CHECK(peers_.authority->post_ranging(state_.chip, receipts));
  }
  return missing ? std::unexpected(*missing) : Outcome<void>{};
}

OrderGround Agent::ground() const {
  OrderGround out = OrderGround::of(state_.status.status);
  out.taken = taken_;
  return out;
}

/// All that counts for the chip, whatever it took before: it judges each by itself, and one that it
/// refuses holds up no other.
Outcome<void> Agent::carry_orders() {
  if (by_position_) return carry_by_position();
  const Digest held = state_.status.status.charter;
  DAYMARK_TRY(const auto orders, peers_.authority->orders_for(state_.chip, held));
  std::vector<Result<OrderLabel>> labels;
  std::ranges::transform(orders, std::back_inserter(labels), label_of);
  const Relevance relevance(labels, held);
  for (std::size_t i = 0; i < orders.size(); ++i) {
    if (!labels[i] && order::is_finding_entry(orders[i].envelope)) {
      DAYMARK_CHECK(carry_finding(orders[i]));
    } else if (!labels[i]) {
      step("orders", std::unexpected(Failure(labels[i].error(), "feed")));
    } else if (!relevance.covers(*labels[i])) {
      DAYMARK_CHECK(carry_inherited(orders[i]));
    }
    if (released()) break;
    if (!labels[i] || !relevance.covers(*labels[i])) continue;
    const Digest key = key_of(orders[i]);
    DAYMARK_CHECK(hand_over(orders[i], key));
    if (released()) break;
    if (by_position_) return carry_by_position();
    tell_refusal("orders", key);
  }
  return {};
}

Outcome<bool> Agent::holds_third_edition() {
  if (read_charter_ != state_.status.status.charter) {
    DAYMARK_TRY(const std::vector<Byte> encoded, peers_.governor->charter());
    DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(encoded), "charter"));
    read_charter_ = charter.hash;
    held_edition_ = charter.edition;
  }
  return held_edition_ >= order::Edition::third;
}

/// PROTOCOL §14.4: an order under the previous charter may still count. A chip that was enrolled
/// since then does not know that charter, and has the restriction from its enrolment.
Outcome<void> Agent::carry_inherited(const governor::OrderParts& order) {
  DAYMARK_TRY(const bool inherits, holds_third_edition());
  if (!inherits) return {};
  const Digest key = key_of(order);
  DAYMARK_CHECK(hand_over(order, key));
  const Failure* const why = offers_.refusal_of(key);
  if (why != nullptr && why->error.code == errc::order_charter) offers_.note_taken(key, ground());
  tell_refusal("orders", key);
  return {};
}

/// PROTOCOL §14.5. A chip that already has a denial may be unable to verify a finding, because its
/// enrolment carried it from an earlier charter.
Outcome<void> Agent::carry_finding(const governor::OrderParts& finding) {
  DAYMARK_TRY(const bool takes_findings, holds_third_edition());
  const Digest key = key_of(finding);
  if (takes_findings && offers_.is_due(key, ground(), state_.time)) {
    const std::uint64_t refusals = state_.status.status.refusal_total;
    const Outcome<void> taken = peers_.governor->take_finding(finding);
    DAYMARK_CHECK(refresh());
    if (taken) {
      offers_.note_taken(key, ground());
    } else {
      DAYMARK_CHECK(settle_refusal(key, refusals, taken.error()));
    }
  }
  if (state_.status.status.denied == 0) tell_refusal("orders", key);
  return {};
}

/// For a governor of the first release: each stream in sequence. A refusal stops one, not the
/// other.
Outcome<void> Agent::carry_by_position() {
  const governor::Status& status = state_.status.status;
  DAYMARK_TRY(const auto orders,
              peers_.authority->feed(state_.chip, status.fleet_head.seq, status.own_head.seq));
  std::array<bool, 2> stopped{};
  for (const governor::OrderParts& order : orders) {
    DAYMARK_TRY(const OrderLabel label, about(label_of(order), "feed"));
    bool& stop = stopped[label.fleet ? 0 : 1];
    if (stop) continue;
    const Digest key = key_of(order);
    DAYMARK_CHECK(hand_over(order, key));
    stop = tell_refusal("orders", key);
  }
  return {};
}

/// A refusal is a problem for as long as it stands.
bool Agent::tell_refusal(const char* name, const Digest& key) {
  const Failure* const why = offers_.refusal_of(key);
  if (why != nullptr) step(name, std::unexpected(*why));
  return why != nullptr;
}

/// Where it is due. Errors: what kept it from the governor.
Outcome<void> Agent::hand_over(const governor::OrderParts& order, const Digest& key) {
  if (!offers_.is_due(key, ground(), state_.time)) return {};
  const std::uint64_t refusals = state_.status.status.refusal_total;
  const auto receipt = peers_.governor->apply(order);
  const Outcome<void> kept = receipt ? keep_receipt(*receipt) : Outcome<void>{};
  DAYMARK_CHECK(refresh());
  if (!receipt) {
    by_position_ = by_position_ || obeys_positions(receipt.error().error.code);
    return settle_refusal(key, refusals, receipt.error());
  }
  ++taken_;
  offers_.note_taken(key, ground());
  return kept;
}

/// The authority keeps the newest receipt of each order. One that the chip took before has no
/// effect again, and must not take the place of the receipt that says what it had.
Outcome<void> Agent::keep_receipt(governor::Signed<governor::OrderReceipt> receipt) {
  const bool effective = receipt.content.outcome != governor::ApplyOutcome::without_effect;
  if (effective) ++state_.orders_applied;
  return effective || by_position_ ? outbox().add(std::move(receipt.bytes)) : Outcome<void>{};
}

/// A refusal is counted by the governor; whatever else went wrong was on the way to it.
Outcome<void> Agent::settle_refusal(const Digest& key, std::uint64_t refusals, const Failure& why) {
  if (state_.status.status.refusal_total <= refusals) return std::unexpected(why);
  offers_.note_refused(key, ground(), state_.time, why);
  return {};
}

/// Whatever was said against a suspension that this chip knows of, confirmed or not.
Outcome<void> Agent::carry_appeals() {
  const governor::Status& status = state_.status.status;
  std::vector<Digest> suspensions;
  if (status.suspended_until.value != 0) suspensions.push_back(status.suspending);
  for (std::size_t i = 0; i < status.pending_count; ++i) {
    const governor::Announced& announced = status.pending[i];
    if (announced.kind == order::OrderKind::suspend) suspensions.push_back(announced.order);
  }
  for (const Digest& order : suspensions)
    DAYMARK_CHECK(carry_appeals_against(order));
  return {};
}

Outcome<void> Agent::carry_appeals_against(const Digest& order) {
  DAYMARK_TRY(const auto appeals, peers_.authority->appeals(order));
  for (const authority::AppealParts& appeal : appeals) {
    const Digest key = crypto::sha256(appeal.envelope);
    DAYMARK_CHECK(hand_over(appeal, key));
    tell_refusal("appeals", key);
  }
  return {};
}

Outcome<void> Agent::hand_over(const authority::AppealParts& appeal, const Digest& key) {
  if (!offers_.is_due(key, ground(), state_.time)) return {};
  const std::uint64_t refusals = state_.status.status.refusal_total;
  const auto term = peers_.governor->appeal({appeal.envelope, appeal.proof});
  DAYMARK_CHECK(refresh());
  if (!term) return settle_refusal(key, refusals, term.error());
  offers_.note_taken(key, ground());
  return {};
}

Outcome<void> Agent::post_receipts() {
  const Outcome<void> sent =
      outbox().send([&](ByteView receipt) { return peers_.authority->post_receipt(receipt); });
  return !sent && sent.error().error.code == authority::sync::still_queued ? Outcome<void>{} : sent;
}

/// PROTOCOL §3.1: the chip has one open request, for whoever asks, until a leaf answers it. So
/// nothing here has to outlive the agent.
Outcome<void> Agent::renew() {
  const bool open = state_.status.status.request != Digest{};
  const bool half_gone = renew_by_.value != 0 && state_.status.status.clock.latest >= renew_by_;
  const bool due = half_gone || has_elapsed(options_.renewal_period, renewed_at_, state_.time);
  // A denied GPU keeps a request open, so that a restored licence can answer it at once.
  if (!open && !due && state_.status.status.denied == 0) return {};
  DAYMARK_CHECK(hold_request());
  DAYMARK_TRY(const auto leaf, peers_.authority->leaf(state_.chip));
  if (!leaf) return peers_.authority->post_renewal(request_);
  note_leaf(leaf->leaf);
  DAYMARK_TRY(const Digest answered, about(answered_request(leaf->leaf), "leaf"));
  if (answered != order::request_hash(request_)) return peers_.authority->post_renewal(request_);
  const Digest key = key_of(*leaf);
  DAYMARK_CHECK(hand_over(*leaf, key));
  tell_refusal("renewal", key);
  return {};
}

/// The governor joins all licences into one period, and keeps only the reason of a denial. A
/// licence's own validity, and a denial's deadline and finding, therefore come from the leaf.
void Agent::note_leaf(ByteView leaf) {
  const auto parsed = std::make_unique<order::Leaf>();
  if (!order::parse_leaf_into(leaf, *parsed)) return;
  const governor::Status& status = state_.status.status;
  if (parsed->kind == order::LeafKind::licence) {
    const bool is_held = parsed->id <= std::max(status.current.id, status.queued.id);
    if (is_held) state_.licence_validity = parsed->not_after - parsed->not_before;
    return;
  }
  if (status.denied == 0 || parsed->denial_reason != state_.denial) return;
  state_.appeal_until = parsed->appeal_until;
  state_.finding = parsed->finding;
}

void Agent::note_fence(ByteView leaf, governor::LeafOutcome outcome) {
  const auto parsed = std::make_unique<order::Leaf>();
  if (outcome != governor::LeafOutcome::denied && order::parse_leaf_into(leaf, *parsed))
    fence_.note_licence(*parsed, outcome == governor::LeafOutcome::current);
}

/// Asks for the open request, unless it is at hand: a governor of the first release would draw
/// another one, and give up the one that is being answered.
Outcome<void> Agent::hold_request() {
  const bool held =
      !request_.empty() && order::request_hash(request_) == state_.status.status.request;
  if (held) return {};
  DAYMARK_TRY(request_, peers_.governor->request_renewal());
  return refresh();
}

/// A refused leaf costs no renewal: it may be ahead of the chip until the orders have come, and the
/// next batch answers the same request.
Outcome<void> Agent::hand_over(const governor::LeafParts& leaf, const Digest& key) {
  if (!offers_.is_due(key, ground(), state_.time)) return {};
  const std::uint64_t refusals = state_.status.status.refusal_total;
  const auto decision = peers_.governor->accept_leaf(leaf);
  DAYMARK_CHECK(refresh());
  if (!decision) return settle_refusal(key, refusals, decision.error());
  offers_.note_taken(key, ground());
  renewed_at_ = state_.time;
  const governor::Status& status = state_.status.status;
  const Millis left = status.current.not_after - status.clock.latest;
  const bool runs = decision->denial_reason.empty() && status.clock.fresh && left.value > 0;
  renew_by_ = runs ? status.clock.latest + Millis{left.value / 2} : UnixMillis{};
  note_leaf(leaf.leaf);
  note_fence(leaf.leaf, decision->outcome);
  if (decision->denial_reason.empty()) ++state_.licences_accepted;
  return {};
}

Outcome<void> Agent::read_meter() {
  if (!peers_.meter) return {};
  const auto readings = peers_.meter(state_.status.status);
  if (readings) backlog_.add(*readings, state_.status.status.clock);
  Outcome<void> kept;
  if (readings && peers_.on_readings) kept = peers_.on_readings(backlog_.shift());
  const auto count = [&](const governor::UsageRequest& reading) -> Outcome<void> {
    if (peers_.count_usage) return peers_.count_usage(reading);
    DAYMARK_TRY(const governor::CountedUsage counted, peers_.governor->record_usage(reading));
    if (peers_.keep_record) kept = peers_.keep_record(counted.record);
    return {};
  };
  DAYMARK_CHECK(backlog_.drain(count, stop_));
  if (kept && is_metering_fault(state_.metering)) return state_.metering;
  return readings ? kept : std::unexpected(readings.error());
}

Outcome<void> Agent::count_rest() {
  stop_ = {};
  DAYMARK_CHECK(refresh());
  if (!enrolled()) return {};
  // Each call counts only part of a long backlog.
  Outcome<void> out = read_meter();
  for (std::size_t before = SIZE_MAX; !backlog_.empty() && backlog_.size() < before;) {
    before = backlog_.size();
    out = read_meter();
  }
  return out;
}

/// An attestation has the totals of the ledger. The authority therefore gets only the first one
/// that shows a release (PROTOCOL §14.8).
Outcome<void> Agent::attest() {
  if (!owes_attestation_) return {};
  if (!last_attestation_.empty()) return post_attestation(last_attestation_);
  Digest nonce = peers_.random->draw<32>();
  DAYMARK_TRY(const bool is_newest, holds_third_edition());
  if (!is_newest && !known_edition_) {
    DAYMARK_TRY(known_edition_, peers_.governor->newest_edition());
  }
  if (known_edition_) nonce = authority::edition_nonce(*known_edition_, nonce);
  if (peers_.credential) nonce = authority::claim_nonce(*peers_.credential, nonce);
  DAYMARK_TRY(const auto attestation, peers_.governor->attest(nonce));
  if (released()) last_attestation_ = attestation.bytes;
  return post_attestation(attestation.bytes);
}

Outcome<void> Agent::post_attestation(ByteView attestation) {
  DAYMARK_TRY(const std::string answer, peers_.authority->post_attestation(attestation));
  owes_attestation_ = !released();
  state_.consistent = answer.find("\"consistent\":true") != std::string::npos;
  return {};
}

}  // namespace daymark::agent
