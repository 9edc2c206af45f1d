#include "daymark/authority/protocol/chip_details.h"

#include <algorithm>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"

namespace daymark::authority {

namespace {

Outcome<std::string> plain_name_in(const JsonNode& node) {
  DAYMARK_TRY(std::string text, node.text());
  if (is_plain_name(text)) return text;
  return node.invalid("must be 1 to 63 letters, digits, dots, hyphens or underscores");
}

}  // namespace

bool is_plain_name(std::string_view text) {
  const auto is_allowed = [](char c) {
    const char lower = ascii_lower(c);
    return (lower >= 'a' && lower <= 'z') || (c >= '0' && c <= '9') || c == '.' || c == '-' ||
           c == '_';
  };
  return !text.empty() && text.size() <= name_size_max && std::ranges::all_of(text, is_allowed);
}

void add_details(const ChipDetails& details, nlohmann::ordered_json& out) {
  out["host"] = text_or_null(details.host);
  out["name"] = text_or_null(details.name);
  out["suspension"] = nullptr;
  if (details.suspension) {
    // The model's times can have milliseconds, which clients refuse.
    const auto text = [](UnixMillis time) { return to_rfc3339({time.value / 1000 * 1000}); };
    out["suspension"] = {{"from", text(details.suspension->from)},
                         {"until", text(details.suspension->until)}};
    if (const auto latest = details.suspension->latest_end)
      out["suspension"]["latest_end"] = text(*latest);
  }
  if (!details.gate_openings.empty())
    out["gate_opening"] = printed_json(print_gate_openings(details.gate_openings));
  out["denial"] = text_or_null(details.denial);
  out["denial_terms"] = nullptr;
  if (const auto& terms = details.denial_terms) {
    out["denial_terms"] = {{"reason", terms->reason},
                           {"finding", to_hex(terms->finding)},
                           {"appeal_until", to_rfc3339(terms->appeal_until)}};
    if (details.denial_period) {
      out["denial_terms"]["from"] = to_rfc3339(details.denial_period->from);
      out["denial_terms"]["until"] = to_rfc3339(details.denial_period->until);
    }
  }
}

Outcome<NameReport> parse_name_report(std::string_view json) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(json, {"names"}));
  NameReport out;
  DAYMARK_TRY(const JsonNode host, document.root().at("host"));
  DAYMARK_TRY(out.host, plain_name_in(host));
  DAYMARK_TRY(const JsonNode chips, document.root().at("chips"));
  DAYMARK_TRY(const std::vector<JsonNode::Field> fields, chips.fields());
  if (fields.size() > named_chips_max) return chips.invalid("has more than 256 GPUs");
  for (const auto& [chip, name] : fields) {
    const auto id = from_hex_fixed<ChipId::size>(chip);
    if (!id) return name.invalid("is not a chip ID");
    DAYMARK_TRY(out.names[ChipId{*id}], plain_name_in(name));
  }
  if (const auto opening = document.root().find("gate_opening")) {
    DAYMARK_TRY(out.gate_opening, gate_opening_in(*opening));
  }
  return out;
}

}  // namespace daymark::authority
