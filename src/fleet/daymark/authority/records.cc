#include "daymark/authority/records.h"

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

}  // namespace daymark::authority
