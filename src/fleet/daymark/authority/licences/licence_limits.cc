#include "daymark/authority/licences/licence_limits.h"

#include <algorithm>
#include <memory>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/order/leaf.h"

namespace daymark::authority {

Outcome<FleetLimits> LicenceLimits::at(UnixMillis now, Millis notice) {
  constexpr std::uint64_t batches_max = 1024;
  const MutexLock lock(mutex_);
  DAYMARK_TRY(const auto newest_first, records_.batches({.limit = batches_max}));
  std::uint64_t budget = leaves_per_call_;
  std::uint32_t largest = 0;
  FleetLimits out;
  for (const IssuedBatch& batch : newest_first) {
    DAYMARK_TRY(const BatchSummary summary, summarise(batch, budget));
    if (summary.unread > 0) return FleetLimits{};
    const std::uint32_t limit = now < summary.not_after ? summary.cluster_max : 0;
    largest = std::max(largest, limit);
    if (out.next_cluster_max == 0) out.next_cluster_max = limit;
    const bool binds = summary.logged_at + notice <= now && summary.not_before <= now;
    if (binds && summary.cluster_max != 0) {
      out.cluster_max = largest;
      batches_.erase(batches_.begin(), batches_.lower_bound(batch.place.number));
      break;
    }
  }
  return out;
}

Outcome<LicenceLimits::BatchSummary> LicenceLimits::summarise(const IssuedBatch& batch,
                                                              std::uint64_t& budget) {
  if (!batches_.contains(batch.place.number)) {
    DAYMARK_TRY(const auto stored, records_.order(batch.order));
    if (!stored || !stored->publication)
      return refuse(errc::authority_not_found, to_hex(batch.order));
    DAYMARK_TRY(const auto archived, archive_.find(batch.place.root));
    BatchSummary& added = batches_[batch.place.number];
    added.logged_at = stored->publication->logged_at;
    added.unread = archived ? batch.place.leaves : 0;  // It may have been pruned.
  }
  BatchSummary& out = batches_[batch.place.number];
  const auto leaf = std::make_unique<order::Leaf>();
  while (out.unread > 0 && budget > 0) {
    const Page page{batch.place.leaves - out.unread,
                    std::min<std::uint64_t>({out.unread, budget, leaf_page_max})};
    DAYMARK_TRY(const LeafList leaves, archive_.page(batch.place.root, page));
    if (leaves.empty()) return refuse(errc::authority_leaves_damaged, to_hex(batch.place.root));
    for (const std::vector<Byte>& encoded : leaves) {
      DAYMARK_CHECK(about(order::parse_leaf_into(encoded, *leaf), "leaf"));
      if (leaf->kind != order::LeafKind::licence) continue;
      out.cluster_max = std::max(out.cluster_max, leaf->cluster_max);
      out.not_before = std::max(out.not_before, leaf->not_before);
      out.not_after = std::max(out.not_after, leaf->not_after);
    }
    out.unread -= leaves.size();
    budget -= leaves.size();
  }
  return out;
}

}  // namespace daymark::authority
