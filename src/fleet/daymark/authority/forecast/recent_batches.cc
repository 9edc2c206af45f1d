#include "daymark/authority/forecast/recent_batches.h"

#include <algorithm>

#include "daymark/authority/errors.h"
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

Outcome<std::optional<LoggedBatch>> BatchSummaries::find(const IssuedBatch& batch,
                                                         std::uint64_t& leaves_read) {
  if (const auto known = known_.find(batch.place.number); known != known_.end())
    return known->second;
  DAYMARK_TRY(const auto stored, records_.order(batch.order));
  if (!stored || !stored->publication) return std::nullopt;
  DAYMARK_TRY(auto summary, load_summary(records_, batch.place.root));
  if (!summary) {
    DAYMARK_TRY(const auto archived, archive_.find(batch.place.root));
    if (!archived || leaves_read >= leaves_per_call_) return std::nullopt;
    leaves_read += batch.place.leaves;
    DAYMARK_TRY(summary, read_leaves(batch.place.root));
  }
  return known_[batch.place.number] = {stored->publication->logged_at,
                                       std::make_shared<BatchSummary>(*std::move(summary)),
                                       batch.place};
}

Outcome<RecentBatches> BatchSummaries::recent(const entitlement::Rules& rules) {
  constexpr std::uint64_t batches_max = 4096;
  const MutexLock lock(mutex_);
  DAYMARK_TRY(const auto newest_first, records_.batches({.limit = batches_max}));
  RecentBatches out;
  std::vector<LoggedBatch>& found = out.oldest_first;
  std::uint64_t leaves_read = 0;
  for (const IssuedBatch& batch : newest_first) {
    out.has_earlier =
        !found.empty() && found.front().logged_at - found.back().logged_at >
                              span_that_matters(rules, has_denial(*found.back().summary));
    if (out.has_earlier) {
      known_.erase(known_.begin(), known_.upper_bound(batch.place.number));
      break;
    }
    DAYMARK_TRY(auto logged, find(batch, leaves_read));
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
