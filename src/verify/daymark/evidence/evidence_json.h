// Finds the reports of NVIDIA devices in JSON, wherever they are.
#pragma once

#include <vector>

#include "daymark/evidence/evidence_file.h"
#include "daymark/evidence/json_tree.h"

namespace daymark::evidence {

struct FoundReport {
  EvidenceItem item;
  const JsonValue* place;              ///< The report, or the entry that lacks one.
  const JsonValue* list;               ///< The container of the device's entry, or null.
  std::vector<const JsonValue*> used;  ///< The values from which the item was made.
};

/// The rules are those of parse_evidence_json. Errors: errc::evidence_items.
[[nodiscard]] Result<std::vector<FoundReport>> find_reports(const JsonValue& root);

/// Returns the PEM text in a Redfish Certificate resource, and any other chain unchanged.
[[nodiscard]] std::string unwrap_redfish_chain(const std::string& chain);

}  // namespace daymark::evidence
