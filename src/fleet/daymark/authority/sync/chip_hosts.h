// Looks up the host credentials of many GPUs at once (PROTOCOL §12.7).
#pragma once

#include <map>
#include <set>

#include "daymark/authority/access/door.h"
#include "daymark/authority/storage/records.h"

namespace daymark::authority::sync {

[[nodiscard]] inline std::vector<ChipId> listed(const std::set<ChipId>& chips) {
  return {chips.begin(), chips.end()};
}

/// The ID of each GPU's host credential. It is empty for a GPU that has none.
[[nodiscard]] inline Outcome<std::map<ChipId, std::string>> hosts_of(
    Records& records, const std::set<ChipId>& chips) {
  DAYMARK_TRY(const auto documents, records.documents_among(DocumentKind::host, listed(chips)));
  std::map<ChipId, std::string> out;
  for (const ChipId& chip : chips)
    out.emplace_hint(out.end(), chip, "");
  for (const Document& one : documents) {
    if (one.subject.empty()) out[one.chip] = text_of(one.body);
  }
  return out;
}

[[nodiscard]] inline bool speaks_for(const Caller& caller, const ChipId& chip,
                                     std::string_view host) {
  return caller.purpose ? host == caller.grant : caller.chip.value_or(chip) == chip;
}

}  // namespace daymark::authority::sync
