#include "daymark/authority/licences/leaf_desk.h"

#include <algorithm>
#include <memory>

#include "daymark/authority/forecast/batch_summary.h"
#include "daymark/authority/licences/batch_pruning.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/order/leaf.h"

namespace daymark::authority {

namespace {

/// A chip's leaf is nearly always in the newest batch.
constexpr std::uint64_t batches_at_once = 8;

}  // namespace

Outcome<std::optional<LeafRecord>> LeafDesk::newest(const ChipRecord& chip) {
  std::optional<LeafRecord> out;
  DAYMARK_CHECK(visit(chip, [&](LeafRecord& record, std::uint64_t) -> Outcome<bool> {
    out = std::move(record);
    return false;
  }));
  return out;
}

Outcome<std::optional<LeafRecord>> LeafDesk::former(const ChipRecord& chip, std::uint64_t licence) {
  std::optional<LeafRecord> out;
  DAYMARK_CHECK(visit(chip, [&](LeafRecord& record, std::uint64_t id) -> Outcome<bool> {
    if (id == licence) out = std::move(record);
    return id > licence;  // ids rise from batch to batch
  }));
  return out;
}

/// What is left of pruned batches for one chip. It is read when the first batch is missed.
struct LeafDesk::Pruned {
  std::optional<std::uint64_t> until;
  std::map<std::uint64_t, order::LeafFile> leaves;
};

Outcome<bool> LeafDesk::visit_pruned(const ChipRecord& chip, const IssuedBatch& batch,
                                     const TakeLeaf& take, Pruned& pruned) {
  if (!pruned.until) {
    DAYMARK_TRY(pruned.until, pruned_until(records_));
    DAYMARK_TRY(pruned.leaves, retained_leaves(records_, chip.chip));
  }
  const auto kept = pruned.leaves.find(batch.place.number);
  if (kept == pruned.leaves.end()) {
    if (batch.place.number <= *pruned.until) return true;
    return refuse(errc::authority_not_found, to_hex(batch.place.root));
  }
  const order::LeafFile& file = kept->second;
  const auto leaf = std::make_unique<order::Leaf>();
  DAYMARK_CHECK(about(order::parse_leaf_into(file.leaf, *leaf), "leaf"));
  LeafRecord record{chip.chip, batch.order, file.leaf, file.index, file.path};
  return take(record, leaf->id);
}

Outcome<void> LeafDesk::visit(const ChipRecord& chip, const TakeLeaf& take) {
  BatchQuery query{.slot = chip.slot, .limit = batches_at_once};
  Pruned pruned;
  while (true) {
    DAYMARK_TRY(const std::vector<IssuedBatch> batches, records_.batches(query));
    for (const IssuedBatch& batch : batches) {
      const Outcome<bool> visited = visit_batch(chip, batch, take);
      const bool is_missing = !visited && visited.error().error.code == errc::authority_not_found;
      DAYMARK_TRY(const bool more, is_missing ? visit_pruned(chip, batch, take, pruned) : visited);
      if (!more) return {};
    }
    if (batches.size() < query.limit) return {};
    query.before = batches.back().place.number;
  }
}

/// Leaf i belongs to slot i unless chips were left out. Each omitted chip moves the later leaves
/// one place forward.
Outcome<bool> LeafDesk::visit_batch(const ChipRecord& chip, const IssuedBatch& batch,
                                    const TakeLeaf& take) {
  const BatchPlace& place = batch.place;
  if (place.leaves == 0) return true;
  const std::uint64_t omitted = place.slots - std::min(place.slots, place.leaves);
  const std::uint64_t lowest = chip.slot - std::min(chip.slot, omitted);
  const auto leaf = std::make_unique<order::Leaf>();
  for (std::uint64_t next = std::min(chip.slot, place.leaves - 1) + 1; next > lowest; --next) {
    DAYMARK_TRY(ArchivedLeaf found, archive_.leaf(place.root, {next - 1}));
    DAYMARK_TRY(*leaf, about(order::parse_leaf(found.leaf), "leaf"));
    if (leaf->chip != chip.chip) continue;
    LeafRecord record{chip.chip, batch.order, std::move(found.leaf), found.index,
                      std::move(found.path)};
    return take(record, leaf->id);
  }
  return true;
}

Outcome<LeafPage> LeafDesk::page(const Digest& root, const Page& page) {
  DAYMARK_TRY(const auto facts, archive_.find(root));
  if (!facts) return refuse(errc::authority_not_found, to_hex(root));
  LeafPage out;
  DAYMARK_TRY(out.leaves, archive_.page(root, page));
  const std::uint64_t reached = page.after + out.leaves.size();
  if (!out.leaves.empty() && reached < facts->leaves) out.next = reached;
  return out;
}

Outcome<void> LeafDesk::remove_stale_drafts(UnixMillis now) {
  DAYMARK_TRY(const std::vector<Digest> roots, archive_.roots());
  for (const Digest& root : roots) {
    DAYMARK_TRY(const auto accepted, records_.batch(root));
    if (accepted) continue;
    DAYMARK_TRY(const auto facts, archive_.find(root));
    if (!facts || facts->until >= now) continue;
    DAYMARK_CHECK(forecast::remove_summary(records_, root));
    DAYMARK_CHECK(archive_.remove(root));
  }
  return {};
}

}  // namespace daymark::authority
