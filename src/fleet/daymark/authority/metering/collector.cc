#include "daymark/authority/metering/collector.h"

#include <algorithm>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/timer.h"
#include "daymark/cbor/cose.h"

namespace daymark::authority::metering {

namespace {

Outcome<std::vector<Document>> documents_of_chips(Records& records, DocumentKind kind,
                                                  std::span<const ChipRecord> chips) {
  std::vector<ChipId> ids;
  std::ranges::transform(chips, std::back_inserter(ids), &ChipRecord::chip);
  return records.documents_among(kind, ids);
}

Document tally_document(const ChipId& chip, const Tally& tally, UnixMillis now) {
  return {DocumentKind::usage_tally, chip, {}, print_tally(tally), now};
}

Outcome<void> put_together(Records& records, std::span<const Document> documents) {
  return records.write_together([&](Records& group) -> Outcome<void> {
    for (const Document& one : documents)
      DAYMARK_CHECK(group.put_document(one));
    return {};
  });
}

}  // namespace

Outcome<History> load_history(Records& records) {
  DAYMARK_TRY(const auto stored, records.documents(DocumentKind::usage_history, {}));
  if (stored.empty()) return History{};
  return about(parse_history(stored.front().body), "usage history");
}

Outcome<std::map<ChipId, Tally>> load_tallies(Records& records, std::span<const ChipRecord> chips) {
  DAYMARK_TRY(const auto stored, documents_of_chips(records, DocumentKind::usage_tally, chips));
  std::map<ChipId, Tally> out;
  for (const Document& one : stored) {
    DAYMARK_TRY(out[one.chip], about(parse_tally(one.body), "usage tally"));
  }
  return out;
}

Outcome<void> Collector::step() {
  const UnixMillis now = authority_.clock().now();
  if (!has_elapsed(pause_, finished_at_, now)) return {};
  Records& records = authority_.records();
  DAYMARK_TRY(const auto chips, records.chips_page({pass_.next_slot, page_size_}));
  DAYMARK_TRY(History history, load_history(records));
  DAYMARK_TRY(std::vector<Document> changed, count(chips, history));
  const bool is_last = chips.size() < page_size_;
  const UnixMillis was_complete_until = history.complete_until;
  if (is_last) history.complete_until = pass_.slowest.value_or(pass_.newest);
  if (!changed.empty() || history.complete_until != was_complete_until) {
    history.prune(now);
    changed.push_back({DocumentKind::usage_history, {}, {}, print_history(history), now});
    DAYMARK_CHECK(put_together(records, changed));
  }
  pass_.next_slot += chips.size();
  if (is_last) {
    // Hosts attest hourly, and reading a large fleet more often would be most of the idle load.
    pause_ = std::max(seconds(30), Millis{3 * static_cast<std::int64_t>(pass_.next_slot)});
    pass_ = {};
    finished_at_ = now;
  }
  return {};
}

Outcome<void> Collector::count_all() {
  pass_ = {};
  finished_at_ = {};
  do {
    DAYMARK_CHECK(step());
  } while (pass_.next_slot != 0);
  return {};
}

Outcome<std::vector<Document>> Collector::count(std::span<const ChipRecord> chips,
                                                History& history) {
  Records& records = authority_.records();
  const UnixMillis now = authority_.clock().now();
  DAYMARK_TRY(const order::Charter charter, about(authority_.orders().charter(), "charter"));
  DAYMARK_TRY(auto tallies, load_tallies(records, chips));
  DAYMARK_TRY(auto attestations, documents_of_chips(records, DocumentKind::attestation, chips));
  std::ranges::sort(attestations, {}, &Document::chip);
  std::vector<Document> changed;
  for (const ChipRecord& chip : chips) {
    const auto stored = std::ranges::lower_bound(attestations, chip.chip, {}, &Document::chip);
    if (stored == attestations.end() || stored->chip != chip.chip) continue;
    Tally& tally = tallies[chip.chip];
    if (stored->received != tally.received) {
      DAYMARK_TRY(Report report, report_of(chip, *stored, tally));
      report.grace = charter.bounds.grace;
      report.caps_allowance = charter.edition >= order::Edition::third;
      count_report(report, tally, history);
      changed.push_back(tally_document(chip.chip, tally, now));
    }
    pass_.newest = std::max(pass_.newest, tally.counted_until);
    if (!chip.released && now - tally.received <= report_gap_max)
      pass_.slowest = std::min(pass_.slowest.value_or(now), tally.counted_until);
  }
  return changed;
}

/// The signature was verified when the attestation was stored.
Outcome<Report> Collector::report_of(const ChipRecord& chip, const Document& attestation,
                                     const Tally& tally) {
  Report out;
  DAYMARK_TRY(const cbor::Sign1 message, about(cbor::parse_sign1(attestation.body), "attestation"));
  DAYMARK_TRY(out.claims, about(governor::parse_attestation(message.payload), "attestation"));
  out.received = attestation.received;
  const auto [peak, is_new] = pass_.peaks.try_emplace(chip.model);
  if (is_new && peak_of_) peak->second = peak_of_(chip.model);
  out.peak_tera_ops = peak->second;
  if (out.claims.licence_chain == tally.licence_chain) return out;
  // A restored authority may lack the batch.
  const auto found = authority_.leaves().former(chip, out.claims.licence);
  if (!found && found.error().error.code == errc::authority_not_found) return out;
  DAYMARK_TRY(const std::optional<LeafRecord> record, found);
  if (!record) return out;
  DAYMARK_TRY(const order::Leaf leaf, about(order::parse_leaf(record->leaf), "leaf"));
  if (leaf.kind == order::LeafKind::licence) out.leaf = leaf;
  out.leaf_hash = tlog::hash_leaf(record->leaf, tlog::batch_tree);
  return out;
}

}  // namespace daymark::authority::metering
