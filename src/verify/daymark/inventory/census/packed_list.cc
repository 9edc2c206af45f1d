#include <algorithm>

#include "daymark/inventory/census/packed_inventory.h"

namespace daymark::census {

EntryView view_of(const Entry& entry) {
  EntryView out{entry.line, entry.count};
  std::ranges::copy(entry.facts.texts, out.facts.texts.begin());
  return out;
}

void PackedEntries::push_back(const EntryView& entry) {
  Row row{entry.line, entry.count, rows_.empty() ? Row().texts : rows_.back().texts};
  for (std::size_t i = 0; i < fact_count; ++i) {
    const std::string_view own = entry.facts.texts[i];
    if (own.empty()) row.texts[i] = 0;
    if (own == text(row.texts[i])) continue;
    row.texts[i] = static_cast<std::uint32_t>(bounds_.size() - 1);
    bounds_.push_back(static_cast<std::uint32_t>(characters_.append(own).size()));
  }
  rows_.push_back(row);
  gpus_ += entry.is_named() ? 1 : entry.count;
}

EntryView PackedEntries::operator[](std::size_t index) const {
  const Row& row = rows_[index];
  EntryView out{row.line, row.count};
  for (std::size_t i = 0; i < fact_count; ++i)
    if (row.texts[i] != 0) out.facts.texts[i] = text(row.texts[i]);
  return out;
}

PackedList pack(const List& list) {
  PackedList out{list.file, list.kind, list.signer, list.taken};
  for (const Entry& entry : list.entries)
    out.entries.push_back(view_of(entry));
  return out;
}

std::vector<PackedList> pack(std::span<const List> lists) {
  std::vector<PackedList> out;
  out.reserve(lists.size());
  for (const List& list : lists)
    out.push_back(pack(list));
  return out;
}

List unpack(const PackedList& list) {
  List out{list.file, list.kind, list.signer, list.taken, std::vector<Entry>(list.entries.size())};
  for (std::size_t i = 0; i < out.entries.size(); ++i) {
    const EntryView entry = list.entries[i];
    out.entries[i].line = entry.line;
    out.entries[i].count = entry.count;
    std::ranges::copy(entry.facts.texts, out.entries[i].facts.texts.begin());
  }
  return out;
}

}  // namespace daymark::census
