#include "daymark/authority/forecast/recent_batches.h"

#include <algorithm>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/order/leaf.h"

namespace daymark::authority::forecast {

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
