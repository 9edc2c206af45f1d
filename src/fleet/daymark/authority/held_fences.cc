#include "daymark/authority/held_fences.h"

#include <algorithm>
#include <memory>
#include <ranges>
#include <utility>

#include "daymark/authority/batch_terms.h"
#include "daymark/authority/errors.h"
#include "daymark/base/hex.h"
#include "daymark/governor/judge.h"
#include "daymark/order/geofence.h"

namespace daymark::authority {

namespace {

constexpr std::uint64_t replayed_batches_max = 4096;
/// Bounds the work and the memory of one call.
constexpr std::uint64_t replayed_leaves_max = 262'144;
constexpr std::uint64_t replayed_chips_max = 2048;

struct LoggedBatch {
  BatchPlace place;
  UnixMillis logged_at;
};

/// The terms that one GPU holds.
struct ReplayedTerms {
  std::optional<order::Leaf> current;
  std::optional<order::Leaf> announced;
  UnixMillis announced_from;
  /// The newest licence, if it has to wait for the announced terms or for the GPU's next request.
  std::optional<order::Leaf> waiting;
  Digest request{};
  UnixMillis first_answered;  ///< When the first licence for `request` was logged.

  void advance(UnixMillis time) {
    if (announced && announced_from <= time) current = std::exchange(announced, std::nullopt);
  }

  void take(const order::Leaf& leaf, UnixMillis logged_at, Millis notice) {
    advance(logged_at);
    waiting.reset();
    // A GPU accepts one answer to each request. One that has not asked again for a whole notice
    // period is switched off, and will accept the newest answer.
    const bool is_repeated = std::exchange(request, leaf.request) == leaf.request;
    if (!is_repeated) first_answered = logged_at;
    const bool is_spent = is_repeated && logged_at < first_answered + notice;
    if (is_spent || (announced && !governor::nowhere_narrower(leaf, *announced))) {
      waiting = leaf;
    } else if (current && governor::nowhere_narrower(leaf, *current)) {
      current = leaf;
      announced.reset();
    } else {
      const UnixMillis start = std::max(logged_at + notice, leaf.not_before);
      announced_from = announced ? std::min(announced_from, start) : start;
      announced = leaf;
    }
  }
};

using ReplayedChips = std::map<ChipId, ReplayedTerms>;

/// Newest first. Terms may wait for earlier ones and then for their own notice, so the list goes
/// back three notice periods. Pruned batches are left out.
Outcome<std::vector<LoggedBatch>> recent_batches(Records& records, LeafArchive& archive,
                                                 UnixMillis now, Millis notice) {
  DAYMARK_TRY(const auto batches, records.batches({.limit = replayed_batches_max}));
  std::vector<LoggedBatch> out;
  for (const IssuedBatch& batch : batches) {
    DAYMARK_TRY(const auto archived, archive.find(batch.place.root));
    if (!archived) continue;
    DAYMARK_TRY(const auto stored, records.order(batch.order));
    if (!stored || !stored->publication)
      return refuse(errc::authority_not_found, to_hex(batch.order));
    out.push_back({batch.place, stored->publication->logged_at});
    if (out.back().logged_at + notice + notice + notice <= now) break;
  }
  return out;
}

Outcome<void> replay_batch(LeafArchive& archive, const LoggedBatch& batch, Page page, Millis notice,
                           ReplayedChips& chips) {
  const auto leaf = std::make_unique<order::Leaf>();
  while (page.limit > 0 && page.after < batch.place.leaves) {
    DAYMARK_TRY(const LeafList leaves, archive.page(batch.place.root, page));
    if (leaves.empty()) return refuse(errc::authority_leaves_damaged, to_hex(batch.place.root));
    for (const std::vector<Byte>& encoded : leaves) {
      DAYMARK_TRY(*leaf, about(order::parse_leaf(encoded), "leaf"));
      if (leaf->kind == order::LeafKind::licence) {
        chips[leaf->chip].take(*leaf, batch.logged_at, notice);
      } else if (leaf->denial_reason == released_reason) {
        chips.erase(leaf->chip);
      }
    }
    page = {page.after + leaves.size(), page.limit - leaves.size()};
  }
  return {};
}

void count_fences(ReplayedTerms& terms, UnixMillis now, Millis notice, HeldFences& out) {
  terms.advance(now);
  std::map<Digest, HeldFence*> own;
  const auto add = [&](const std::optional<order::Leaf>& leaf) -> HeldFence* {
    if (!leaf || !leaf->has_fence) return nullptr;
    const Digest id = order::fence_id(leaf->fence);
    HeldFence& held = out.fences[id];
    if (!own.emplace(id, &held).second) return nullptr;
    held.fence = leaf->fence;
    ++held.gpus;
    return &held;
  };
  // A witness's clock may be a little ahead, and the GPU's grace period covers the difference.
  if (!terms.announced || terms.announced_from > now + notice + minutes(5)) add(terms.current);
  if (HeldFence* const held = add(terms.announced)) {
    held->starts = std::max(held->starts.value_or(now), terms.announced_from);
  }
  add(terms.waiting);
}

}  // namespace

Outcome<HeldFences> find_held_fences(Records& records, LeafArchive& archive,
                                     std::uint64_t first_slot, UnixMillis now, Millis notice) {
  DAYMARK_TRY(const auto batches, recent_batches(records, archive, now, notice));
  HeldFences out;
  if (batches.empty() || first_slot >= batches.front().place.leaves) return out;
  const Page page{first_slot, std::min(replayed_chips_max, replayed_leaves_max / batches.size())};
  ReplayedChips chips;
  for (const LoggedBatch& batch : std::views::reverse(batches))
    DAYMARK_CHECK(replay_batch(archive, batch, page, notice, chips));
  for (auto& [chip, terms] : chips)
    count_fences(terms, now, notice, out);
  if (page.after + page.limit < batches.front().place.leaves) out.next = page.after + page.limit;
  return out;
}

}  // namespace daymark::authority
