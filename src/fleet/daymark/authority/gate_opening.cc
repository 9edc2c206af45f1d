#include "daymark/authority/gate_opening.h"

#include <nlohmann/json.hpp>

#include "daymark/base/time.h"

namespace daymark::authority {

std::string print_gate_opening(const GateOpening& opening) {
  const auto text = [](UnixMillis time) { return to_rfc3339({time.value - (time.value % 1000)}); };
  const nlohmann::ordered_json out{{"from", text(opening.from)},
                                   {"until", text(opening.until)},
                                   {"user", opening.user},
                                   {"reason", opening.reason}};
  return out.dump(-1, ' ', false, nlohmann::ordered_json::error_handler_t::replace);
}

Outcome<GateOpening> gate_opening_in(const JsonNode& object) {
  GateOpening out;
  DAYMARK_TRY(const JsonNode from, object.at("from"));
  DAYMARK_TRY(out.from, from.time());
  DAYMARK_TRY(const JsonNode until, object.at("until"));
  DAYMARK_TRY(out.until, until.time());
  if (out.until < out.from || out.until - out.from > gate_opening_max)
    return until.must_be("within 24 hours after the start");
  DAYMARK_TRY(const JsonNode user, object.at("user"));
  DAYMARK_TRY(out.user, user.plain_text(gate_opening_text_max));
  DAYMARK_TRY(const JsonNode reason, object.at("reason"));
  DAYMARK_TRY(out.reason, reason.plain_text(gate_opening_text_max));
  return out;
}

Outcome<GateOpening> parse_gate_opening(std::string_view json) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(json, {"gate opening"}));
  return gate_opening_in(document.root());
}

}  // namespace daymark::authority
