#include <algorithm>
#include <map>

#include <fmt/format.h>

#include "daymark/bundle/charters.h"
#include "daymark/bundle/contents.h"
#include "daymark/bundle/format.h"
#include "daymark/bundle/verify.h"
#include "daymark/order/leaf_file.h"
#include "daymark/ranging/receipt.h"
#include "daymark/sealing/errors.h"
#include "daymark/sealing/history_internal.h"

namespace daymark::sealing::internal {

namespace {

using bundle::Part;
using bundle::PartKind;

constexpr const char* clause = "policy.charter";

/// Reads a bundle that has already been verified, so its parts are known to parse.
class HistoryReader {
 public:
  explicit HistoryReader(const HistoryQuestion& question) : question_(question) {}

  Outcome<ChipHistory> read(const std::vector<Part>& parts) {
    for (const Part& part : parts)
      DAYMARK_CHECK(about(take(part), part.name));
    const order::Charter* const charter = charters_.find(question_.claims.charter);
    if (charter == nullptr) return refuse(errc::release_history, clause);
    if (!follows_by_amendments(charter->hash)) return refuse(errc::release_transferred, clause);
    for (const Part& part : parts) {
      if (part.kind != PartKind::ranging) continue;
      DAYMARK_CHECK(about(take_ranging(part.content, *charter), part.name));
    }
    out_.faults = charter->faults;
    const auto parties = charter->party_list();
    const auto maker = std::ranges::find(parties, order::Role::maker, &order::Party::role);
    if (maker != parties.end()) out_.maker = maker->key;
    return std::move(out_);
  }

 private:
  Result<void> take(const Part& part) {
    switch (part.kind) {
      case PartKind::charter: return take_charter(part.content);
      case PartKind::order: return take_order(part.content);
      case PartKind::leaf: return take_leaf(part.content);
      default: return ok();
    }
  }

  Result<void> take_charter(ByteView encoded) {
    DAYMARK_CHECK(charters_.add({encoded.begin(), encoded.end()}));
    return ok();
  }

  Result<void> take_order(ByteView content) {
    DAYMARK_TRY(const governor::OrderParts parts, bundle::parse_order_part(content));
    DAYMARK_TRY(const order::SignedOrder read, order::parse_signed_order(parts.envelope));
    DAYMARK_TRY(const ByteView next, bundle::charter_in(read.order.kind, parts.content));
    if (read.order.kind == order::OrderKind::amend) {
      amended_.emplace(crypto::sha256(next), read.order.charter);
    }
    return next.empty() ? ok() : take_charter(next);
  }

  /// A transfer also leads from the trusted charter to another, but that one is the buyer's.
  [[nodiscard]] bool follows_by_amendments(Digest charter) const {
    for (std::size_t i = 0; i < amended_.size() && charter != question_.charter; ++i) {
      const auto before = amended_.find(charter);
      if (before == amended_.end()) return false;
      charter = before->second;
    }
    return charter == question_.charter;
  }

  Result<void> take_leaf(ByteView content) {
    DAYMARK_TRY(const order::LeafFile file, order::parse_leaf_file(content));
    order::Leaf leaf;
    DAYMARK_CHECK(order::parse_leaf_into(file.leaf, leaf));
    if (leaf.kind == order::LeafKind::licence) out_.licensed_until = leaf.not_after;
    return ok();
  }

  /// Only measurements by beacons in the current charter count.
  Result<void> take_ranging(ByteView content, const order::Charter& charter) {
    constexpr double degree = 1e-7;
    DAYMARK_TRY(const ranging::Receipt receipt, ranging::parse_receipt(content));
    DAYMARK_TRY(const geo::LatLon place,
                geo::LatLon::of(degree * receipt.place.latitude, degree * receipt.place.longitude));
    const auto beacons = charter.beacon_list();
    const auto beacon = std::ranges::find_if(beacons, [&](const order::BeaconEntry& one) {
      return crypto::key_id(one.key) == receipt.beacon && one.place == receipt.place;
    });
    if (beacon == beacons.end()) return ok();
    out_.round_trips.push_back(
        {std::string(beacon->name), place, std::string(beacon->operator_name),
         locate::to_ms(receipt.least_round_trip), question_.now - receipt.time});
    return ok();
  }

  const HistoryQuestion& question_;
  bundle::Charters charters_;
  std::map<Digest, Digest> amended_;  ///< Maps an amended charter to its predecessor.
  ChipHistory out_;
};

}  // namespace

Outcome<ChipHistory> read_history(ByteView bundle, const HistoryQuestion& question) {
  const bundle::BundleVerdict verdict = bundle::verify_bundle(bundle, question.charter);
  if (verdict.result != bundle::BundleResult::verified) {
    return refuse(verdict.reason, clause, "the GPU's history, " + verdict.part);
  }
  DAYMARK_TRY(const std::vector<Part> parts, bundle::parse_bundle(bundle));
  const auto attested = std::ranges::find(parts, PartKind::attestation, &Part::kind);
  if (attested == parts.end() || !equal(attested->content, question.attestation)) {
    return refuse(errc::release_history, clause);
  }
  DAYMARK_TRY(ChipHistory out, HistoryReader(question).read(parts));
  out.trial = verdict.trial;
  return out;
}

}  // namespace daymark::sealing::internal
