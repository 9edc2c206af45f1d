#include "daymark/authority/forecast/batch_summary.h"

#include <algorithm>

#include "daymark/authority/forecast/order_events.h"
#include "daymark/authority/protocol/batch_terms.h"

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

}  // namespace daymark::authority::forecast
