#include "daymark/beacon/relay_pairs.h"

#include <cmath>

#include "daymark/base/errors.h"
#include "daymark/base/json.h"
#include "daymark/beacon/errors.h"
#include "daymark/net/endpoint.h"

namespace daymark::beacon {

namespace {

Outcome<std::string> read_address(const JsonNode& pair, std::string_view name) {
  DAYMARK_TRY(const JsonNode field, pair.at(name));
  DAYMARK_TRY(std::string address, field.text());
  DAYMARK_CHECK(about(net::parse_endpoint(address), field.path()));
  return address;
}

Outcome<RoundTripNanos> read_round_trip(const JsonNode& pair) {
  DAYMARK_TRY(const JsonNode field, pair.at("rtt_ms"));
  DAYMARK_TRY(const double milliseconds, field.real());
  const auto most = static_cast<double>(relay_round_trip_max.value) * 1e-6;
  if (milliseconds < 0 || milliseconds > most) return refuse(errc::relay_delay, field.path());
  return RoundTripNanos{std::llround(milliseconds * 1e6)};
}

Outcome<RelayPair> read_pair(const JsonNode& pair) {
  DAYMARK_CHECK(pair.has_only({"listen", "target", "rtt_ms"}));
  RelayPair out;
  DAYMARK_TRY(out.listen, read_address(pair, "listen"));
  DAYMARK_TRY(out.target, read_address(pair, "target"));
  DAYMARK_TRY(out.round_trip, read_round_trip(pair));
  return out;
}

}  // namespace

Outcome<std::vector<RelayPair>> parse_relay_pairs(std::string_view json) {
  DAYMARK_TRY(const JsonDocument document,
              JsonDocument::parse(json, {.name = "pairs", .path_is_subject = true}));
  DAYMARK_TRY(const std::vector<JsonNode> items, document.root("pairs").items());
  if (items.empty() || items.size() > relay_pairs_max) return refuse(errc::relay_pairs, "pairs");
  std::vector<RelayPair> out;
  for (const JsonNode& item : items) {
    DAYMARK_TRY(out.emplace_back(), read_pair(item));
  }
  return out;
}

}  // namespace daymark::beacon
