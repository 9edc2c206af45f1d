#include "daymark/authority/client/geofence_check.h"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/authority/protocol/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/locate/errors.h"
#include "daymark/order/geofence.h"

namespace daymark::client {

namespace {

constexpr int conflict_pages_max = 65'536;
constexpr std::size_t conflicts_listed_max = 8;

bool may_affect_geofences(const order::Charter& current, const order::Charter& next) {
  const auto facts = [](const order::Charter& one) {
    return std::tuple(order::beacons_id(one), one.trial, one.edition, one.bounds.notice,
                      one.bounds.grace, one.bounds.fence_age);
  };
  return facts(current) != facts(next);
}

Outcome<std::string> printable_at(const JsonNode& object, std::string_view name) {
  DAYMARK_TRY(const JsonNode field, object.at(name));
  DAYMARK_TRY(const std::string text, field.text());
  return sanitise(text);
}

/// A geofence is on several pages if many GPUs hold it.
Outcome<void> merge_conflict(const JsonNode& item, std::vector<GeofenceConflict>& all) {
  DAYMARK_TRY(const JsonNode id_field, item.at("id"));
  DAYMARK_TRY(const Digest id, id_field.bytes<sizeof(Digest)>());
  const auto known = std::ranges::find(all, id, &GeofenceConflict::id);
  GeofenceConflict& out = known == all.end() ? all.emplace_back() : *known;
  out.id = id;
  DAYMARK_TRY(out.name, printable_at(item, "name"));
  DAYMARK_TRY(out.reason, printable_at(item, "reason"));
  DAYMARK_TRY(const JsonNode terms_field, item.at("in_terms"));
  DAYMARK_TRY(const bool in_terms, terms_field.boolean());
  out.in_terms = out.in_terms || in_terms;
  DAYMARK_TRY(const JsonNode gpus_field, item.at("gpus"));
  DAYMARK_TRY(const std::uint32_t gpus, gpus_field.number());
  out.gpus += gpus;
  DAYMARK_TRY(const JsonNode starts_field, item.at("starts"));
  if (starts_field.is_null()) return {};
  DAYMARK_TRY(const std::string text, starts_field.text());
  DAYMARK_TRY(const UnixMillis starts, about(from_rfc3339(text), "starts"));
  out.starts = std::max(out.starts.value_or(starts), starts);
  return {};
}

Outcome<std::vector<GeofenceConflict>> fetch_conflicts(const authority::AuthorityClient& server,
                                                       const GeofenceCheck& check) {
  nlohmann::json request{{"charter", to_hex(check.next.encoded)}, {"end", check.ends}};
  if (auto terms = parse_json(check.terms)) request["terms"] = *std::move(terms);
  std::vector<GeofenceConflict> out;
  for (int page = 0; page < conflict_pages_max; ++page) {
    // The authority answers after any licence draft that it is making.
    DAYMARK_TRY(const std::string body,
                server.post("/geofences", bytes_of(print_json(request)), "application/json",
                            {.answer_timeout = minutes(10)}));
    DAYMARK_TRY(const JsonDocument answer, JsonDocument::parse(body, {server.url()}));
    const JsonNode root = answer.root();
    DAYMARK_TRY(const JsonNode list, root.at("conflicts"));
    DAYMARK_TRY(const std::vector<JsonNode> items, list.items());
    for (const JsonNode& item : items)
      DAYMARK_CHECK(merge_conflict(item, out));
    DAYMARK_TRY(const JsonNode next, root.at("next"));
    if (next.is_null()) return out;
    DAYMARK_TRY(request["after"], next.number<std::uint64_t>());
    request.erase("terms");
  }
  return refuse(errc::authority_list_endless, server.url() + "/geofences");
}

std::string conflict_text(const GeofenceConflict& one) {
  std::vector<std::string> places;
  if (one.in_terms) places.emplace_back("in the licence terms");
  const std::string gpus = fmt::format("{} GPU{}", one.gpus, one.gpus == 1 ? "" : "s");
  if (one.starts) {
    places.push_back(fmt::format("announced to {} for {}", gpus, to_rfc3339(*one.starts)));
  } else if (one.gpus > 0) {
    places.push_back("in the licences of " + gpus);
  }
  return fmt::format("The {} is {}, and {}. ", one.name, fmt::join(places, " and "), one.reason);
}

std::string refusal_text(std::span<const GeofenceConflict> conflicts) {
  std::string out;
  for (const auto& one : conflicts.first(std::min(conflicts.size(), conflicts_listed_max)))
    out += conflict_text(one);
  if (conflicts.size() > conflicts_listed_max) {
    out += fmt::format("{} more are affected. ", conflicts.size() - conflicts_listed_max);
  }
  out +=
      "To keep the zone, write the new charter to a file (`fleet admit` and `fleet production` "
      "have "
      "--save-charter), run `daymark order fence compile --fleet --next-charter FILE`, and put the "
      "result into the licence terms. Repeat this command after the GPUs' next renewal";
  if (std::ranges::any_of(conflicts, [](const auto& one) { return one.starts.has_value(); })) {
    out += " that follows the start of the announced geofence";
  }
  return out + ". To end the geofence instead, add --end-fence";
}

}  // namespace

Outcome<std::vector<GeofenceConflict>> check_geofences(const authority::AuthorityClient& server,
                                                       const GeofenceCheck& check) {
  if (!may_affect_geofences(check.current, check.next)) return std::vector<GeofenceConflict>();
  DAYMARK_TRY(auto conflicts, fetch_conflicts(server.keeping_connection(), check));
  if (conflicts.empty() || check.ends) return conflicts;
  return refuse(errc::locate_fence_amendment, "amendment", refusal_text(conflicts));
}

}  // namespace daymark::client
