#include "daymark/authority/storage/records.h"

#include <algorithm>
#include <iterator>

namespace daymark::authority {

Outcome<std::vector<HeldChip>> Records::chips_among(std::span<const ChipId> ids) {
  std::vector<HeldChip> out;
  for (const ChipId& id : ids) {
    DAYMARK_TRY(auto found, chip(id));
    DAYMARK_TRY(const order::StreamHead own, head(id));
    if (found) out.push_back({*std::move(found), own});
  }
  return out;
}

Outcome<std::vector<Document>> Records::documents_among(DocumentKind kind,
                                                        std::span<const ChipId> ids) {
  std::vector<Document> out;
  for (const ChipId& id : ids) {
    DAYMARK_TRY(auto found, documents(kind, id));
    std::ranges::move(found, std::back_inserter(out));
  }
  return out;
}

Outcome<std::vector<Document>> Records::documents_in(const DocumentRange& range) {
  DAYMARK_TRY(std::vector<Document> out, documents(range.kind, range.chip));
  std::erase_if(out, [&](const Document& one) {
    return one.subject < range.first || one.subject > range.last;
  });
  std::ranges::sort(out, {}, &Document::subject);
  out.resize(std::min<std::uint64_t>(out.size(), range.limit));
  return out;
}

Outcome<std::optional<StoredOrder>> Records::order_at(const StreamPlace& place) {
  if (place.seq == 0) return std::nullopt;
  DAYMARK_TRY(std::vector<StoredOrder> rest, stream_after({place.chip, place.seq - 1}));
  if (rest.empty()) return std::nullopt;
  return std::move(rest.front());
}

Outcome<std::vector<StoredAppeal>> Records::all_appeals() {
  DAYMARK_TRY(const std::vector<StoredOrder> all, binding_orders());
  std::vector<StoredAppeal> out;
  for (const StoredOrder& stored : all) {
    DAYMARK_TRY(auto found, appeals(stored.hash));
    std::ranges::move(found, std::back_inserter(out));
  }
  return out;
}

}  // namespace daymark::authority
