#include "daymark/authority/protocol/gate_status.h"

#include "daymark/base/json.h"

namespace daymark::authority {

Outcome<std::optional<GateStatus>> parse_gate_status(std::string_view report) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(report, {"names"}));
  const std::optional<JsonNode> field = document.root().find("gate");
  if (!field) return std::nullopt;
  DAYMARK_TRY(const std::size_t index, field->word(gate_status_names));
  return static_cast<GateStatus>(index);
}

}  // namespace daymark::authority
