#include "daymark/authority/forecast/batch_summary.h"

#include <algorithm>

#include "daymark/authority/forecast/order_events.h"
#include "daymark/authority/protocol/batch_terms.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/order/leaf.h"

namespace daymark::authority::forecast {

namespace {

/// A stored summary has these big-endian numbers for each entry: the slot, the index of the
/// alternative in LeafContent, the finding or the allowance, the licence's start and end, and its
/// terms.
using StoredEntry = std::array<std::uint64_t, 12>;
constexpr std::size_t first_term = 5;
static_assert(first_term + entitlement::all_terms.size() == std::tuple_size_v<StoredEntry>);

StoredEntry stored_entry(std::uint64_t slot, const LeafContent& content) {
  StoredEntry out{slot, content.index()};
  if (const auto* denial = std::get_if<entitlement::Denial>(&content)) out[2] = denial->id;
  if (const auto* licence = std::get_if<entitlement::Licence>(&content)) {
    out[2] = licence->allowance.value;
    out[3] = static_cast<std::uint64_t>(licence->not_before.value);
    out[4] = static_cast<std::uint64_t>(licence->not_after.value);
    std::ranges::copy(licence->terms.values, out.begin() + first_term);
  }
  return out;
}

LeafContent content_of_entry(const StoredEntry& entry) {
  if (entry[1] == 2) return entitlement::Denial{entry[2]};
  if (entry[1] != 1) return {};
  entitlement::Licence out{
      {static_cast<std::int64_t>(entry[3])}, {static_cast<std::int64_t>(entry[4])}, {entry[2]}, {}};
  std::copy(entry.begin() + first_term, entry.end(), out.terms.values.begin());
  return out;
}

std::optional<BatchSummary> parse_stored_summary(ByteView rest) {
  if (rest.size() % sizeof(StoredEntry) != 0) return std::nullopt;
  BatchSummary out;
  while (!rest.empty()) {
    StoredEntry entry{};
    for (std::uint64_t& number : entry) {
      number = get_big_endian<std::uint64_t>(rest.first<8>());
      rest = rest.subspan(8);
    }
    out.emplace_hint(out.end(), entry[0], content_of_entry(entry));
  }
  if (!out.contains(0)) return std::nullopt;
  return out;
}

Document summary_document(const Digest& root) {
  Document out{DocumentKind::batch_summary, {}, {root.begin(), root.end()}, {}, {}};
  std::copy_n(root.begin(), out.chip.bytes.size(), out.chip.bytes.begin());
  return out;
}

LeafContent content_of_leaf(const order::Leaf& leaf) {
  if (leaf.kind != order::LeafKind::denial) return licence_of(leaf);
  if (leaf.finding == Digest{}) return {};
  return entitlement::Denial{number_of(leaf.finding)};
}

}  // namespace

const LeafContent& content_at(const BatchSummary& batch, std::uint64_t slot) {
  return std::prev(batch.upper_bound(slot))->second;
}

void BatchSummaryBuilder::add(std::uint64_t slot, const order::Leaf& leaf) {
  if (slot != next_slot_) start_run(next_slot_, {});
  next_slot_ = slot + 1;
  const bool is_released = leaf.kind == order::LeafKind::denial && leaf.finding == Digest{} &&
                           leaf.denial_reason == released_reason;
  if (!is_released) start_run(slot, content_of_leaf(leaf));
}

BatchSummary BatchSummaryBuilder::finish() && {
  start_run(next_slot_, {});
  return std::move(runs_);
}

void BatchSummaryBuilder::start_run(std::uint64_t slot, const LeafContent& content) {
  if (runs_.rbegin()->second != content) runs_[slot] = content;
}

Outcome<void> store_summary(Records& records, const Digest& root, const BatchSummary& summary) {
  Document document = summary_document(root);
  for (const auto& [slot, content] : summary) {
    for (const std::uint64_t number : stored_entry(slot, content)) {
      ByteArray<8> bytes{};
      put_big_endian(number, std::span(bytes));
      document.body.insert(document.body.end(), bytes.begin(), bytes.end());
    }
  }
  return records.put_document(document);
}

Outcome<std::optional<BatchSummary>> load_summary(Records& records, const Digest& root) {
  DAYMARK_TRY(SummariesByRoot found, load_summaries(records, {root}));
  return std::move(found.at(root));
}

Outcome<SummariesByRoot> load_summaries(Records& records, const std::set<Digest>& roots) {
  std::vector<ChipId> keys;
  keys.reserve(roots.size());
  for (const Digest& root : roots)
    keys.push_back(summary_document(root).chip);
  DAYMARK_TRY(const auto stored, records.documents_among(DocumentKind::batch_summary, keys));
  SummariesByRoot out;
  for (const Digest& root : roots) {
    const auto is_it = [&](const Document& one) { return equal(one.subject, root); };
    const auto found = std::ranges::find_if(stored, is_it);
    out[root] = found == stored.end() ? std::nullopt : parse_stored_summary(found->body);
  }
  return out;
}

Outcome<void> remove_summary(Records& records, const Digest& root) {
  return records.remove_document(summary_document(root));
}

namespace {

/// A leaf's index is its GPU's slot, unless the batch leaves GPUs out.
Outcome<std::uint64_t> slot_of_leaf(Records& records, const BatchFacts& batch,
                                    const order::Leaf& leaf, std::uint64_t index) {
  if (batch.leaves == batch.slots) return index;
  DAYMARK_TRY(const auto chip, records.chip(leaf.chip));
  if (!chip) return refuse(errc::authority_chip_unknown, to_hex(leaf.chip.view()));
  return chip->slot;
}

Outcome<std::optional<UnixMillis>> logged_time_of(Records& records, const IssuedBatch& batch) {
  if (batch.logged_at != UnixMillis{}) return batch.logged_at;
  DAYMARK_TRY(const auto stored, records.order(batch.order));
  if (!stored || !stored->publication) return std::nullopt;
  return stored->publication->logged_at;
}

bool has_denial(const BatchSummary& batch) {
  return std::ranges::any_of(batch, [](const auto& entry) {
    return std::holds_alternative<entitlement::Denial>(entry.second);
  });
}

/// Terms can wait for two notice periods in a row. A denial matters until its stop has ended.
Millis span_that_matters(const entitlement::Rules& rules, bool is_denied) {
  const order::Bounds& bounds = rules.bounds;
  const Millis for_terms = bounds.notice + bounds.notice + bounds.notice;
  const Millis for_stop =
      bounds.licence_longest + bounds.grace + bounds.grace + rules.silence.lapsed_longest;
  return is_denied ? for_terms + for_stop : for_terms;
}

}  // namespace

Outcome<std::optional<Digest>> BatchSummaries::answered_request(const BatchPlace& batch,
                                                                std::uint64_t slot) const {
  DAYMARK_TRY(const auto facts, archive_.find(batch.root));
  if (!facts || facts->leaves != facts->slots || slot >= facts->leaves) return std::nullopt;
  DAYMARK_TRY(const ArchivedLeaf archived, archive_.leaf(batch.root, {slot}));
  const auto leaf = std::make_unique<order::Leaf>();
  DAYMARK_CHECK(about(order::parse_leaf_into(archived.leaf, *leaf), "leaf"));
  return leaf->request == Digest{} ? std::nullopt : std::optional(leaf->request);
}

Outcome<BatchSummary> BatchSummaries::read(const Digest& root) const {
  DAYMARK_TRY(auto stored, load_summary(records_, root));
  if (stored) return *std::move(stored);
  return read_leaves(root);
}

Outcome<BatchSummary> BatchSummaries::read_leaves(const Digest& root) const {
  DAYMARK_TRY(const auto facts, archive_.find(root));
  if (!facts) return refuse(errc::authority_batch_unknown, to_hex(root));
  BatchSummaryBuilder out;
  const auto leaf = std::make_unique<order::Leaf>();
  for (std::uint64_t index = 0; index < facts->leaves;) {
    DAYMARK_TRY(const LeafList leaves, archive_.page(root, {index, leaf_page_max}));
    if (leaves.empty()) return refuse(errc::authority_leaves_damaged, to_hex(root));
    for (const std::vector<Byte>& encoded : leaves) {
      DAYMARK_CHECK(about(order::parse_leaf_into(encoded, *leaf), "leaf"));
      DAYMARK_TRY(const std::uint64_t slot, slot_of_leaf(records_, *facts, *leaf, index++));
      out.add(slot, *leaf);
    }
  }
  return std::move(out).finish();
}

Outcome<SummariesByRoot> BatchSummaries::read_ahead(std::span<const IssuedBatch> batches) {
  constexpr std::size_t batches_at_once = 32;
  std::set<Digest> roots;
  for (const IssuedBatch& batch : batches.first(std::min(batches.size(), batches_at_once)))
    if (!known_.contains(batch.place.number)) roots.insert(batch.place.root);
  return load_summaries(records_, roots);
}

Outcome<std::optional<LoggedBatch>> BatchSummaries::find(std::span<const IssuedBatch> batches,
                                                         Reading& reading) {
  const IssuedBatch& batch = batches.front();
  if (const auto known = known_.find(batch.place.number); known != known_.end())
    return known->second;
  DAYMARK_TRY(const std::optional<UnixMillis> logged_at, logged_time_of(records_, batch));
  if (!logged_at) return std::nullopt;
  if (!reading.stored.contains(batch.place.root)) {
    DAYMARK_TRY(reading.stored, read_ahead(batches));
  }
  std::optional<BatchSummary> summary =
      std::move(reading.stored.extract(batch.place.root).mapped());
  if (!summary) {
    DAYMARK_TRY(const auto archived, archive_.find(batch.place.root));
    if (!archived || reading.leaves >= leaves_per_call_) return std::nullopt;
    reading.leaves += batch.place.leaves;
    DAYMARK_TRY(summary, read_leaves(batch.place.root));
  }
  return known_[batch.place.number] = {
             *logged_at, std::make_shared<BatchSummary>(*std::move(summary)), batch.place};
}

Outcome<RecentBatches> BatchSummaries::recent(const entitlement::Rules& rules) {
  constexpr std::uint64_t batches_max = 4096;
  const MutexLock lock(mutex_);
  DAYMARK_TRY(const auto newest_first, records_.batches({.limit = batches_max}));
  RecentBatches out;
  std::vector<LoggedBatch>& found = out.oldest_first;
  Reading reading;
  for (std::span rest(newest_first); !rest.empty(); rest = rest.subspan(1)) {
    out.has_earlier =
        !found.empty() && found.front().logged_at - found.back().logged_at >
                              span_that_matters(rules, has_denial(*found.back().summary));
    if (out.has_earlier) {
      known_.erase(known_.begin(), known_.upper_bound(rest.front().place.number));
      break;
    }
    DAYMARK_TRY(auto logged, find(rest, reading));
    if (!logged) {
      out.has_earlier = true;
      out.is_complete = false;
      break;
    }
    found.push_back(*std::move(logged));
  }
  if (found.size() == batches_max) out.is_complete = false;
  std::ranges::reverse(found);
  return out;
}

}  // namespace daymark::authority::forecast
