#include "daymark/authority/protocol/gate_opening.h"

#include "daymark/base/json.h"
#include "daymark/base/time.h"

namespace daymark::authority {

namespace {

UnixMillis opening_second(UnixMillis time) {
  return {time.value - (time.value % 1000)};
}

nlohmann::ordered_json gate_opening_json(const GateOpening& opening) {
  nlohmann::ordered_json out{{"from", to_rfc3339(opening_second(opening.from))},
                             {"until", to_rfc3339(opening_second(opening.until))},
                             {"user", opening.user},
                             {"reason", opening.reason}};
  if (!opening.credential.empty()) out["credential"] = opening.credential;
  return out;
}

}  // namespace

std::string print_gate_opening(const GateOpening& opening) {
  return print_gate_openings({opening});
}

std::string print_gate_openings(const GateOpenings& openings) {
  nlohmann::ordered_json out = gate_opening_json(openings.back());
  for (std::size_t i = 0; i + 1 < openings.size(); ++i)
    out["earlier"].push_back(gate_opening_json(openings[i]));
  return print_json(out);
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
  if (const auto credential = object.find("credential")) {
    DAYMARK_TRY(out.credential, credential->plain_text(gate_opening_text_max));
  }
  return out;
}

Outcome<GateOpening> parse_gate_opening(std::string_view json) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(json, {"gate opening"}));
  return gate_opening_in(document.root());
}

void add_gate_opening(GateOpenings& openings, GateOpening opening) {
  std::erase_if(openings, [&](const GateOpening& one) {
    return opening_second(one.from) == opening_second(opening.from);
  });
  if (openings.size() >= gate_openings_kept) openings.erase(openings.begin());
  openings.push_back(std::move(opening));
}

Outcome<GateOpenings> parse_gate_openings(std::string_view json) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(json, {"gate opening"}));
  std::vector<JsonNode> objects;
  if (const auto earlier = document.root().find("earlier")) {
    DAYMARK_TRY(objects, earlier->items());
  }
  objects.push_back(document.root());
  GateOpenings out;
  for (const JsonNode& object : objects) {
    DAYMARK_TRY(out.emplace_back(), gate_opening_in(object));
  }
  return out;
}

}  // namespace daymark::authority
