#include "daymark/authority/licences/held_fences.h"

#include <algorithm>
#include <memory>
#include <ranges>
#include <utility>

#include "daymark/authority/forecast/order_events.h"
#include "daymark/authority/protocol/batch_terms.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/entitlement/model.h"
#include "daymark/order/geofence.h"

namespace daymark::authority {

namespace {

constexpr std::uint64_t replayed_batches_max = 4096;
/// Bounds the work and the memory of one call.
constexpr std::uint64_t replayed_leaves_max = 262'144;
constexpr std::uint64_t replayed_chips_max = 2048;

struct ReplayedBatch {
  BatchPlace place;
  UnixMillis logged_at;
};

/// The licences of one GPU, as input for the reference model. They never end there, because the
/// model reports no terms for a GPU that has lapsed.
struct ReplayedTerms {
  std::vector<entitlement::Event> taken;
  std::uint64_t newest_fence = 0;  ///< Of the newest licence, which the GPU may not have taken.
  Digest request{};
  UnixMillis first_answered;  ///< When the first licence for `request` was logged.

  void take(const order::Leaf& leaf, UnixMillis logged_at, Millis notice) {
    entitlement::Licence licence = forecast::licence_of(leaf);
    licence.not_after = entitlement::never;
    newest_fence = licence.terms[entitlement::Term::geofence];
    // A GPU accepts one answer to each request. One that has not asked again for a whole notice
    // period is switched off, and will accept the newest answer.
    const bool is_repeated = std::exchange(request, leaf.request) == leaf.request;
    if (!is_repeated) first_answered = logged_at;
    const bool is_spent = is_repeated && logged_at < first_answered + notice;
    if (!is_spent) taken.push_back({licence, logged_at, logged_at, logged_at, {}});
  }
};

struct ReplayedChips {
  std::map<ChipId, ReplayedTerms> terms;
  std::map<std::uint64_t, order::Fence> fences;  ///< By the model's number.

  void take(const order::Leaf& leaf, UnixMillis logged_at, Millis notice) {
    if (leaf.kind == order::LeafKind::licence) {
      ReplayedTerms& own = terms[leaf.chip];
      own.take(leaf, logged_at, notice);
      fences.try_emplace(own.newest_fence, leaf.fence);
    } else if (leaf.denial_reason == released_reason) {
      terms.erase(leaf.chip);
    }
  }
};

/// Newest first. Terms may wait for earlier ones and then for their own notice, so the list goes
/// back three notice periods. Pruned batches are left out.
Outcome<std::vector<ReplayedBatch>> recent_batches(Records& records, LeafArchive& archive,
                                                   UnixMillis now, Millis notice) {
  DAYMARK_TRY(const auto batches, records.batches({.limit = replayed_batches_max}));
  std::vector<ReplayedBatch> out;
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

Outcome<void> replay_batch(LeafArchive& archive, const ReplayedBatch& batch, Page page,
                           Millis notice, ReplayedChips& chips) {
  const auto leaf = std::make_unique<order::Leaf>();
  while (page.limit > 0 && page.after < batch.place.leaves) {
    DAYMARK_TRY(const LeafList leaves, archive.page(batch.place.root, page));
    if (leaves.empty()) return refuse(errc::authority_leaves_damaged, to_hex(batch.place.root));
    for (const std::vector<Byte>& encoded : leaves) {
      DAYMARK_TRY(*leaf, about(order::parse_leaf(encoded), "leaf"));
      chips.take(*leaf, batch.logged_at, notice);
    }
    page = {page.after + leaves.size(), page.limit - leaves.size()};
  }
  return {};
}

/// The geofences that a GPU holds after the notice period, with their starts if those lie ahead.
std::map<std::uint64_t, std::optional<UnixMillis>> later_fences(const ReplayedTerms& terms,
                                                                const entitlement::Rules& rules,
                                                                UnixMillis now) {
  // A witness's clock may be a little ahead, and the GPU's grace period covers the difference.
  const UnixMillis amended = now + rules.bounds.notice + minutes(5);
  std::map<std::uint64_t, std::optional<UnixMillis>> out;
  for (const entitlement::Step& step : entitlement::entitlement_steps(
           {rules, {}, terms.taken}, now, amended + rules.bounds.licence_longest)) {
    const std::uint64_t fence = step.entitlement.terms[entitlement::Term::geofence];
    if (step.from <= amended && !out.contains(fence)) out.clear();
    out.try_emplace(fence, step.from > now ? std::optional(step.from) : std::nullopt);
  }
  out.try_emplace(terms.newest_fence);
  out.erase(0);
  return out;
}

}  // namespace

Outcome<HeldFences> find_held_fences(Records& records, LeafArchive& archive,
                                     std::uint64_t first_slot, UnixMillis now,
                                     const order::Charter& charter) {
  const Millis notice = charter.bounds.notice;
  DAYMARK_TRY(const auto batches, recent_batches(records, archive, now, notice));
  HeldFences out;
  if (batches.empty() || first_slot >= batches.front().place.leaves) return out;
  const Page page{first_slot, std::min(replayed_chips_max, replayed_leaves_max / batches.size())};
  ReplayedChips chips;
  for (const ReplayedBatch& batch : std::views::reverse(batches))
    DAYMARK_CHECK(replay_batch(archive, batch, page, notice, chips));
  for (const auto& [chip, terms] : chips.terms) {
    for (const auto& [number, starts] : later_fences(terms, forecast::rules_of(charter), now)) {
      const order::Fence& fence = chips.fences.at(number);
      HeldFence& held = out.fences[order::fence_id(fence)];
      held.fence = fence;
      ++held.gpus;
      held.starts = std::max(held.starts, starts);
    }
  }
  if (page.after + page.limit < batches.front().place.leaves) out.next = page.after + page.limit;
  return out;
}

}  // namespace daymark::authority
