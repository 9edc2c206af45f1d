#include "daymark/bundle/builder.h"

#include <algorithm>
#include <limits>
#include <set>
#include <tuple>

#include "daymark/base/hex.h"
#include "daymark/bundle/arrangement.h"
#include "daymark/bundle/bound_proof.h"
#include "daymark/bundle/contents.h"
#include "daymark/bundle/device_part.h"
#include "daymark/cbor/cose.h"
#include "daymark/governor/documents.h"
#include "daymark/order/errors.h"
#include "daymark/ranging/errors.h"
#include "daymark/ranging/receipt.h"

namespace daymark::bundle {

namespace {

constexpr UnixMillis end_of_time{std::numeric_limits<std::int64_t>::max()};

/// Errors: as verify_order_receipt, without the signature.
Result<governor::OrderReceipt> read_receipt(ByteView receipt) {
  DAYMARK_TRY(const cbor::Sign1 message, cbor::parse_sign1(receipt));
  return governor::parse_order_receipt(message.payload);
}

Result<governor::Attestation> claims_of(ByteView attestation) {
  DAYMARK_TRY(const cbor::Sign1 message, cbor::parse_sign1(attestation));
  return governor::parse_attestation(message.payload);
}

/// Where a beacon's receipt stands among others: by its time, then by its leaf.
std::pair<UnixMillis, std::vector<Byte>> turn_of(const Part& ranging) {
  const auto parts = ranging::split_receipt(ranging.content);
  const auto receipt = ranging::parse_receipt(ranging.content);
  if (!parts || !receipt) return {end_of_time, ranging.content};
  return {receipt->time, {parts->leaf.begin(), parts->leaf.end()}};
}

}  // namespace

/// A receipt as a part, and what it says where it can be read.
struct Builder::Receipt {
  const Part* part = nullptr;
  Result<governor::OrderReceipt> said;

  [[nodiscard]] bool is_about(const Digest& order) const { return said && said->order == order; }

  /// The first one of an order says what it did.
  [[nodiscard]] auto turn() const {
    const bool idle = said->outcome == governor::ApplyOutcome::without_effect;
    return std::tuple(said->counter, idle, said->clock.earliest);
  }
};

Outcome<std::uint64_t> attested_licence(ByteView attestation) {
  DAYMARK_TRY(const governor::Attestation claims, about(claims_of(attestation), "attestation"));
  return claims.licence;
}

Result<Digest> receipted_order(ByteView receipt) {
  DAYMARK_TRY(const governor::OrderReceipt read, read_receipt(receipt));
  return read.order;
}

Outcome<Builder> Builder::begin(std::vector<Byte> charter) {
  Builder out;
  DAYMARK_TRY(out.begun_, about(out.charters_.add(std::move(charter)), "charter"));
  return out;
}

Outcome<void> Builder::add_charter(std::vector<Byte> charter) {
  DAYMARK_CHECK(about(charters_.add(std::move(charter)), "charter"));
  return {};
}

Outcome<void> Builder::add_order(const governor::OrderParts& order) {
  const std::string name = "order " + std::to_string(orders_.size() + 1);
  DAYMARK_TRY(const order::SignedOrder read,
              about(order::parse_signed_order(order.envelope), name));
  if (has_order(read.order.hash)) return {};
  Placed placed{read.order.hash, read.order.kind, read.order.charter, {}, {}, order};
  if (read.order.has_prev) placed.fleet = order::StreamHead{read.order.seq, read.order.hash};
  DAYMARK_TRY(const ByteView next, about(charter_in(placed.kind, order.content), name));
  if (!next.empty()) {
    DAYMARK_TRY(placed.next, about(charters_.add({next.begin(), next.end()}), name));
  }
  orders_.push_back(std::move(placed));
  return {};
}

bool Builder::has_order(const Digest& order) const {
  return std::ranges::find(orders_, order, &Placed::hash) != orders_.end();
}

Outcome<void> Builder::add_leaf(const governor::OrderParts& batch, const order::LeafFile& leaf) {
  DAYMARK_TRY(const order::SignedOrder read,
              about(order::parse_signed_order(batch.envelope), "batch"));
  DAYMARK_TRY(std::vector<Byte> content, bound_part(batch, read.order.charter, "batch"));
  parts_.push_back({PartKind::batch, {}, std::move(content)});
  parts_.push_back({PartKind::leaf, {}, order::print_leaf_file(leaf)});
  return {};
}

void Builder::add_receipt(std::vector<Byte> receipt) {
  receipts_.push_back({PartKind::receipt, {}, std::move(receipt)});
}

void Builder::add_attestation(std::vector<Byte> attestation) {
  parts_.push_back({PartKind::attestation, {}, std::move(attestation)});
}

void Builder::add_ranging(std::vector<Byte> receipt) {
  rangings_.push_back({PartKind::ranging, {}, std::move(receipt)});
}

Outcome<void> Builder::add_verified_ranging(std::vector<Byte> receipt, const ChipId& chip) {
  DAYMARK_TRY(const ranging::Receipt claimed, about(ranging::parse_receipt(receipt), "round trip"));
  const std::string name = "round trip of beacon " + to_hex(claimed.beacon.view());
  if (crypto::chip_id(claimed.chip) != chip) return refuse(errc::receipt_chip, name);
  for (const order::Charter* const charter : charters_.all()) {
    for (const order::BeaconEntry& beacon : charter->beacon_list()) {
      if (crypto::key_id(beacon.key) != claimed.beacon) continue;
      DAYMARK_CHECK(about(
          ranging::verify_receipt(receipt, {&beacon, claimed.chip, claimed.chip_nonce}), name));
      add_ranging(std::move(receipt));
      return {};
    }
  }
  return refuse(errc::receipt_beacon, name);
}

Outcome<void> Builder::add_device(ByteView file, const std::string& chain) {
  DAYMARK_TRY(DeviceParts device, make_device_parts(file, chain));
  parts_.push_back(std::move(device.report));
  parts_.push_back(std::move(device.chain));
  return {};
}

const Builder::Placed* Builder::enrolment() const {
  const auto found = std::ranges::find(orders_, order::OrderKind::enrol, &Placed::kind);
  return found == orders_.end() ? nullptr : &*found;
}

/// The amendment that brought a charter.
const Builder::Placed* Builder::origin_of(const Digest& charter) const {
  const auto found = std::ranges::find_if(orders_, [&](const Placed& order) {
    return order.kind == order::OrderKind::amend && order.next == charter;
  });
  return found == orders_.end() ? nullptr : &*found;
}

std::optional<Digest> Builder::missing_charter() const {
  const Placed* origin = enrolment();
  if (origin == nullptr) return std::nullopt;
  // Revisions rise, so that nothing lawful leads back; no history is longer than its orders.
  for (std::size_t i = 0; i <= orders_.size(); ++i) {
    const Placed* const before = origin_of(origin->charter);
    if (before == nullptr) break;
    origin = before;
  }
  return charters_.find(origin->charter) == nullptr ? std::optional(origin->charter) : std::nullopt;
}

/// The amendments that led to the charter of the enrolment, oldest first, as far as their own
/// charters are there.
Builder::Orders Builder::lineage() const {
  Orders out;
  const Placed* const enrol = enrolment();
  const Placed* origin = enrol == nullptr ? nullptr : origin_of(enrol->charter);
  while (origin != nullptr && charters_.find(origin->charter) && out.size() < orders_.size()) {
    out.push_back(origin);
    origin = origin_of(origin->charter);
  }
  std::ranges::reverse(out);
  return out;
}

Digest Builder::first_charter() const {
  const Placed* const enrol = enrolment();
  if (enrol == nullptr) return begun_;
  const Orders before = lineage();
  return before.empty() ? enrol->charter : before.front()->charter;
}

bool Builder::is_second(const Placed& order) const {
  const order::Charter* const charter = charters_.find(order.charter);
  return charter != nullptr && charter->edition >= order::Edition::second;
}

/// Where an order stands in the chip's own stream; 0 where it doesn't.
order::StreamHead Builder::own_place(const Placed& order) const {
  const auto enrol = order::parse_enrol(enrolment()->parts.content);
  if (!enrol || order.fleet) return {};
  const auto target = target_in(order.kind, order.parts.content, crypto::chip_id(enrol->chip));
  return target && *target ? order::StreamHead{(*target)->seq, order.hash} : order::StreamHead{};
}

std::optional<governor::Attestation> Builder::attested() const {
  const auto found = std::ranges::find(parts_, PartKind::attestation, &Part::kind);
  if (found == parts_.end()) return std::nullopt;
  const auto claims = claims_of(found->content);
  return claims ? std::optional(*claims) : std::nullopt;
}

/// As the chip took them. Where that can't be told they stand as they were added, and the verifier
/// says what does not hold.
Builder::Orders Builder::in_sequence(const std::vector<Receipt>& receipts) const {
  Orders out;
  const std::optional<governor::Attestation> claims = attested();
  if (claims && enrolment() != nullptr) {
    const bool chained = claims->edition >= order::Edition::second;
    out = chained ? by_chain(claims->taken, receipts)
                  : by_position({claims->fleet_head, claims->own_head});
  }
  if (!out.empty()) return out;
  for (const Placed& order : orders_)
    out.push_back(&order);
  return out;
}

/// Streams have no gaps: all up to the position, and what brought about the charters of the chip's
/// own orders.
Builder::Orders Builder::by_position(const Position& reached) const {
  std::uint64_t fleet = reached.fleet.seq;
  const auto is_reached = [&](const Placed& order) {
    const std::uint64_t place = own_place(order).seq;
    return !order.fleet && place != 0 && place <= reached.own.seq;
  };
  for (const Placed& order : orders_) {
    const Placed* const origin = is_reached(order) ? origin_of(order.charter) : nullptr;
    if (origin != nullptr && origin->fleet) fleet = std::max(fleet, origin->fleet->seq);
  }
  Orders out;
  // An authority gives a position to the first that asks for it; what comes later goes without.
  std::set<std::pair<bool, std::uint64_t>> places;
  for (const Placed& order : orders_) {
    const bool taken = order.fleet ? order.fleet->seq <= fleet : is_reached(order);
    if (!taken || is_second(order)) continue;
    const std::uint64_t place = order.fleet ? order.fleet->seq : own_place(order).seq;
    if (places.emplace(order.fleet.has_value(), place).second) out.push_back(&order);
  }
  return out;
}

/// Where a chip may have stood when a charter of the second edition took the place of one of the
/// first: behind the order that brought it, and perhaps behind later ones.
std::vector<Builder::Position> Builder::turning_points() const {
  std::vector<order::StreamHead> fleet{{}};
  std::vector<order::StreamHead> own;
  for (const Placed& order : orders_) {
    if (is_second(order)) continue;
    if (order.fleet) fleet.push_back(*order.fleet);
    if (const order::StreamHead place = own_place(order); place.seq != 0) own.push_back(place);
  }
  std::ranges::reverse(fleet);
  std::ranges::reverse(own);
  std::vector<Position> out;
  for (const order::StreamHead& of_fleet : fleet) {
    for (const order::StreamHead& of_chip : own)
      out.push_back({of_fleet, of_chip});
  }
  return out;
}

Builder::Orders Builder::by_chain(const governor::Taken& end,
                                  const std::vector<Receipt>& receipts) const {
  Orders before = lineage();
  Orders taken;
  ChainPieces pieces;
  for (const Placed& order : orders_) {
    if (!is_second(order) || std::ranges::find(before, &order) != before.end()) continue;
    taken.push_back(&order);
    pieces.orders.push_back(order.hash);
  }
  for (const Receipt& receipt : receipts) {
    if (!receipt.said || receipt.said->edition == order::Edition::first) continue;
    const bool idle = receipt.said->outcome == governor::ApplyOutcome::without_effect;
    pieces.marks.push_back({receipt.said->taken, idle ? Digest{} : receipt.said->order});
  }
  std::vector<Position> turns;
  if (!is_second(*enrolment())) turns = turning_points();
  for (const Position& turn : turns)
    pieces.starts.push_back(governor::chain_start(turn.fleet, turn.own));
  if (turns.empty()) pieces.starts.push_back(governor::chain_start({}, {}));
  const std::optional<FoundChain> found = find_chain(end, pieces);
  if (!found) return {};
  Orders out = turns.empty() ? before : by_position(turns[found->start]);
  for (const std::size_t i : found->orders)
    out.push_back(taken[i]);
  return out;
}

Outcome<std::vector<Byte>> Builder::bound_part(const governor::OrderParts& order,
                                               const Digest& charter,
                                               const std::string& name) const {
  const order::Charter* const found = charters_.find(charter);
  if (found == nullptr) return refuse(errc::order_charter, name);
  governor::OrderParts bound = order;
  DAYMARK_TRY(bound.proof, about(bound_proof(order.proof, *found), name));
  return print_order_part(bound);
}

/// One for each order at most, in their turn; the verifier names what can't be read.
std::vector<Part> Builder::receipts_of(const Orders& orders,
                                       const std::vector<Receipt>& receipts) const {
  const std::optional<governor::Attestation> claims = attested();
  const auto is_later = [&](const governor::OrderReceipt& said) {
    return claims && said.edition >= order::Edition::second &&
           said.taken.count > claims->taken.count;
  };
  std::vector<Part> out;
  for (const Placed* const order : orders) {
    const Receipt* first = nullptr;
    for (const Receipt& receipt : receipts) {
      if (!receipt.is_about(order->hash) || is_later(*receipt.said)) continue;
      if (first == nullptr || receipt.turn() < first->turn()) first = &receipt;
    }
    if (first != nullptr) out.push_back(*first->part);
  }
  for (const Receipt& receipt : receipts)
    if (!receipt.said) out.push_back(*receipt.part);
  return out;
}

Outcome<std::vector<Part>> Builder::finish() && {
  const order::Charter* const first = charters_.find(first_charter());
  if (first == nullptr) return refuse(errc::order_charter, "charter");
  parts_.push_back({PartKind::charter, {}, {first->encoded.begin(), first->encoded.end()}});
  std::vector<Receipt> receipts;
  receipts.reserve(receipts_.size());
  for (const Part& part : receipts_)
    receipts.push_back({&part, read_receipt(part.content)});
  const Orders orders = in_sequence(receipts);
  for (std::size_t i = 0; i < orders.size(); ++i) {
    DAYMARK_TRY(std::vector<Byte> content,
                bound_part(orders[i]->parts, orders[i]->charter, "order " + std::to_string(i + 1)));
    parts_.push_back({PartKind::order, {}, std::move(content)});
  }
  const std::vector<Part> chosen = receipts_of(orders, receipts);
  parts_.insert(parts_.end(), chosen.begin(), chosen.end());
  std::ranges::sort(rangings_, {}, turn_of);
  parts_.insert(parts_.end(), rangings_.begin(), rangings_.end());
  DAYMARK_CHECK(arrange(parts_));
  return std::move(parts_);
}

}  // namespace daymark::bundle
