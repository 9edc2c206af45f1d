#include "daymark/bundle/replay.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/bundle/bound_proof.h"
#include "daymark/bundle/contents.h"
#include "daymark/bundle/errors.h"
#include "daymark/evidence/basis.h"
#include "daymark/order/errors.h"
#include "daymark/order/voucher.h"
#include "daymark/ranging/errors.h"

namespace daymark::bundle {

namespace {

using order::Edition;
using order::OrderKind;

std::string signer_names(tlog::MemberSet signers, const order::Charter& charter) {
  std::string out;
  for (std::size_t i = 0; i < charter.party_count; ++i) {
    if ((signers >> i & 1) == 0) continue;
    out += fmt::format("{}{}", out.empty() ? "" : ", ", charter.parties[i].name);
  }
  return out;
}

/// For an enrolment, what the maker's voucher says about the GPU.
std::string vouched_text(const order::ProvenOrder& proven) {
  if (proven.order().kind != order::OrderKind::enrol) return {};
  const auto content = order::parse_enrol(proven.content());
  if (!content) return {};
  const auto label = order::parse_chip_label(content->voucher);
  if (!label) return {};
  return fmt::format("; the maker vouches for model {} with serial number {}",
                     sanitise(label->model), sanitise(label->serial));
}

std::string leaf_terms_text(const order::Leaf& leaf) {
  if (leaf.kind == order::LeafKind::denial) return "the reason is: " + sanitise(leaf.denial_reason);
  std::string out = fmt::format("its limits are {} tera-operations and a cluster size of {}",
                                leaf.allowance.value, leaf.cluster_max);
  if (leaf.link_megabytes_per_second != 0) {
    out += fmt::format(", with links of up to {} MB/s", leaf.link_megabytes_per_second);
  }
  if (leaf.has_fence) out += ", inside a geofence";
  if (leaf.program_root != Digest{}) out += ", for approved programs only";
  return out;
}

}  // namespace

std::string to_short_hex(ByteView bytes) {
  return to_hex(bytes.first(std::min<std::size_t>(bytes.size(), 4))) + "…";
}

Outcome<void> Replay::start(const std::vector<Byte>& charter) {
  DAYMARK_TRY(first_charter_, about(charters_.add(charter), "charter"));
  return {};
}

Outcome<const order::Charter*> Replay::charter_of(const governor::OrderParts& parts,
                                                  const std::string& name) const {
  DAYMARK_TRY(const order::SignedOrder read,
              about(order::parse_signed_order(parts.envelope), name));
  const order::Charter* found = charters_.find(read.order.charter);
  if (found == nullptr) return refuse(errc::order_charter, name);
  return found;
}

Outcome<void> Replay::apply(const Part& part) {
  DAYMARK_TRY(const governor::OrderParts parts, about(parse_order_part(part.content), part.name));
  DAYMARK_TRY(const order::Charter* charter, charter_of(parts, part.name));
  DAYMARK_TRY(const order::ProvenOrder proven,
              about(order::prove_any(parts.view(), *charter, *scratch_), part.name));
  DAYMARK_CHECK(about(check_bound(parts.proof, proven, *charter), part.name));
  applied_.push_back(proven.order().hash);
  DAYMARK_CHECK(take(proven, *charter, part.name));
  DAYMARK_CHECK(take_over_charter(proven, part.name));
  note(proven, *charter);
  return {};
}

Outcome<void> Replay::take(const order::ProvenOrder& proven, const order::Charter& charter,
                           const std::string& name) {
  if (proven.order().kind == OrderKind::enrol) return enrol(proven, charter, name);
  if (!chip_) return follow(proven, name);
  hold(charter);
  DAYMARK_CHECK(follow(proven, name));
  if (!chain_.empty()) chain(governor::chain_order(chain_.back(), proven.order().hash));
  return {};
}

Outcome<void> Replay::enrol(const order::ProvenOrder& proven, const order::Charter& charter,
                            const std::string& name) {
  if (chip_) return refuse(errc::bundle_part_twice, name);
  DAYMARK_TRY(const order::EnrolContent content, about(order::parse_enrol(proven.content()), name));
  chip_ = content.chip;
  held_ = &charter;
  own_ = {1, proven.order().hash};
  fleet_at_enrolment_ = fleet_;
  positioned_ = charter.edition == Edition::first;
  if (positioned_) return {};
  chain(governor::chain_start({}, {}));
  chain(governor::chain_order(chain_.back(), proven.order().hash));
  return {};
}

/// The charter under which the chip takes what comes next.
void Replay::hold(const order::Charter& charter) {
  // PROTOCOL §14.4: the chip stays under its charter when it takes an order of the one before.
  const bool is_earlier = charter.fleet == held_->fleet && charter.revision < held_->revision;
  if (is_earlier && held_->edition >= Edition::third) return;
  if (charter.edition == Edition::first) chain_.clear();
  if (charter.edition >= Edition::second && chain_.empty()) {
    chain(governor::chain_start(fleet_, own_));
  }
  if (charter.fleet != held_->fleet) fleet_ = {};
  held_ = &charter;
}

void Replay::chain(const governor::Taken& value) {
  chain_.push_back(value);
}

/// The positions that a chip notes: the highest of each stream.
Outcome<void> Replay::follow(const order::ProvenOrder& proven, const std::string& name) {
  const order::Order& order = proven.order();
  order::StreamHead* head = &fleet_;
  order::StreamHead place{order.seq, order.prev};
  if (!order.has_prev) {
    if (!chip_) return refuse(errc::bundle_part_missing, name, "no enrolment order precedes it");
    const ChipId chip = crypto::chip_id(*chip_);
    DAYMARK_TRY(const auto target, about(target_in(order.kind, proven.content(), chip), name));
    if (!target) return refuse(errc::bundle_chip, name);
    head = &own_;
    place = {target->seq, target->prev};
  }
  const bool follows = head->continues_with(place.seq, place.hash);
  if (!follows && !gap_ && chain_.empty()) gap_ = Failure(errc::order_stream, name);
  if (place.seq > head->seq) *head = {place.seq, order.hash};
  return {};
}

/// PROTOCOL §6.3: what the chip attests follows from the public log, or something secret was
/// obeyed.
Outcome<std::string> Replay::check_attested(const governor::Attestation& claims,
                                            const std::string& part) {
  const bool chained = claims.edition >= Edition::second;
  if (gap_ && (positioned_ || !chained)) return std::unexpected(*gap_);
  const order::Charter* const charter = charters_.find(claims.charter);
  if (charter != nullptr) hold(*charter);
  const std::string followed =
      fmt::format("followed the fleet's orders up to number {} and its own orders up to number {}",
                  claims.fleet_head.seq, claims.own_head.seq);
  if (!chained) {
    // One that came later and was handed no order of the fleet's stands where it began.
    const bool none = claims.fleet_head == order::StreamHead{} && fleet_ == fleet_at_enrolment_;
    const bool same = (none || claims.fleet_head == fleet_) && claims.own_head == own_;
    return same ? Outcome<std::string>(followed) : refuse(errc::bundle_heads, part);
  }
  const bool same = charter != nullptr && document_edition(charter->edition) == claims.edition &&
                    chain_.back() == claims.taken;
  if (!same) return refuse(errc::bundle_heads, part);
  const std::string orders =
      claims.taken.count == 1 ? "this order" : fmt::format("these {} orders", claims.taken.count);
  return fmt::format("obeyed {}{} and no others", orders,
                     positioned_ ? " under the second edition" : "");
}

Outcome<void> Replay::take_over_charter(const order::ProvenOrder& proven, const std::string& name) {
  DAYMARK_TRY(const ByteView next, about(charter_in(proven.order().kind, proven.content()), name));
  if (next.empty()) return {};
  DAYMARK_CHECK(about(charters_.add({next.begin(), next.end()}), name));
  return {};
}

Result<std::size_t> Replay::place_of(const governor::OrderReceipt& receipt) const {
  const bool known =
      receipt.edition == Edition::first || std::ranges::find(chain_, receipt.taken) != chain_.end();
  return known ? place_of(receipt.order) : fail(errc::bundle_heads);
}

Result<std::size_t> Replay::place_of(const Digest& order) const {
  const auto found = std::ranges::find(applied_, order);
  if (found == applied_.end()) return fail(errc::bundle_receipt);
  return static_cast<std::size_t>(found - applied_.begin());
}

void Replay::note(const order::ProvenOrder& proven, const order::Charter& charter) {
  const bool logged = proven.is_logged();
  statements_.push_back(
      {fmt::format("{} order {}, signed by {}, {}{}{}", order::name_of(proven.order().kind),
                   to_short_hex(proven.order().hash), signer_names(proven.signers(), charter),
                   logged ? "published at " : "not yet in the log when it was delivered, ",
                   logged ? to_rfc3339(proven.logged_at()) : "it relaxes restrictions",
                   vouched_text(proven)),
       Level::host_signed, proven.logged_at(), false,
       std::make_shared<const evidence::Basis>(evidence::Basis::logged(proven))});
}

Outcome<LeafFacts> Replay::prove_licence(const Part& batch, const Part& leaf,
                                         const order::LeafFile& file) {
  DAYMARK_TRY(const governor::OrderParts parts, about(parse_order_part(batch.content), batch.name));
  DAYMARK_TRY(const order::Charter* charter, charter_of(parts, batch.name));
  DAYMARK_TRY(const order::ProvenOrder proven,
              about(order::prove_any(parts.view(), *charter, *scratch_), batch.name));
  DAYMARK_CHECK(about(check_bound(parts.proof, proven, *charter), batch.name));
  // The chip is told the count by the order alone, so that nobody else reads it here.
  if (file.size.value != proven.order().count) return refuse(errc::bundle_unbound, leaf.name);
  const auto storage = std::make_unique<order::Leaf>();
  DAYMARK_TRY(const order::ProvenLeaf found,
              about(order::prove_leaf(file.leaf, file.where(), proven, *storage), leaf.name));
  if (found.leaf().chip != crypto::chip_id(*chip_)) return refuse(errc::bundle_chip, leaf.name);
  return LeafFacts{found.leaf().kind == order::LeafKind::licence,
                   found.leaf().id,
                   found.leaf().not_after,
                   proven.logged_at(),
                   std::make_shared<const evidence::Basis>(evidence::Basis::logged(proven)),
                   leaf_terms_text(found.leaf())};
}

Outcome<ranging::Receipt> Replay::verify_ranging(const Part& part) {
  DAYMARK_TRY(const ranging::Receipt claimed,
              about(ranging::parse_receipt(part.content), part.name));
  for (const order::Charter* charter : charters_.all()) {
    for (const order::BeaconEntry& beacon : charter->beacon_list()) {
      if (crypto::key_id(beacon.key) != claimed.beacon) continue;
      // The nonce is the session's, long gone: what counts here is who measured what, and where.
      DAYMARK_TRY(
          const ranging::VerifiedReceipt receipt,
          about(rangings_.verify(part.content, {&beacon, *chip_, claimed.chip_nonce}), part.name));
      return receipt.receipt();
    }
  }
  return refuse(errc::receipt_beacon, part.name);
}

}  // namespace daymark::bundle
