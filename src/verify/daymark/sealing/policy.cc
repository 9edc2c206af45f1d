#include "daymark/sealing/policy.h"

#include <array>

#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/geo/polygon.h"
#include "daymark/sealing/errors.h"

namespace daymark::sealing {

namespace {

using governor::Standing;

constexpr std::size_t listed_most = 10'000;
constexpr Millis request_age_default = minutes(10);
constexpr Millis lasts_most = days(366);
/// Indexed by their numeric value.
constexpr std::array<std::string_view, governor::standing_max + 1> standing_names{
    "unprovisioned", "observing", "licensed", "grace", "lapsed", "suspended", "released"};
/// The states in which a key may be released; the other entries are empty.
constexpr std::array<std::string_view, governor::standing_max + 1> released_to{
    "", "observing", "licensed", "grace", "", "", ""};
constexpr std::array<std::string_view, 3> level_names{"L0", "L1", "L2"};

Outcome<std::vector<std::string>> words_of(const JsonNode& node) {
  DAYMARK_TRY(const std::vector<JsonNode> items, node.items(listed_most));
  std::vector<std::string> out;
  out.reserve(items.size());
  for (const JsonNode& item : items) {
    DAYMARK_TRY(std::string text, item.text());
    out.push_back(std::move(text));
  }
  return out.empty() ? Outcome<std::vector<std::string>>(node.must_be("a list that is not empty"))
                     : std::move(out);
}

template <std::size_t N, class Value>
Outcome<void> read_hashes(const JsonNode& node, std::vector<Value>& out) {
  DAYMARK_TRY(const std::vector<JsonNode> items, node.items(listed_most));
  if (items.empty()) return node.must_be("a list that is not empty");
  out.reserve(items.size());
  for (const JsonNode& item : items) {
    DAYMARK_TRY(const ByteArray<N> bytes, item.bytes<N>());
    out.push_back(Value{bytes});
  }
  return {};
}

/// Country codes, in the spelling of the borders file.
Outcome<std::vector<std::string>> codes_of(const JsonNode& node) {
  DAYMARK_TRY(std::vector<std::string> out, words_of(node));
  for (std::string& code : out)
    code = ascii_upper(code);
  return out;
}

Outcome<void> read_circle(const JsonNode& node, ZoneClause& out) {
  DAYMARK_TRY(const JsonNode near, node.at("near"));
  DAYMARK_TRY(const JsonNode within, node.at("within_km"));
  DAYMARK_TRY(out.near, near.text());
  DAYMARK_TRY(out.within_km, within.real());
  return {};
}

Outcome<void> read_area(const JsonNode& node, ZoneClause& out) {
  if (node.has("countries")) {
    DAYMARK_TRY(const JsonNode list, node.at("countries"));
    DAYMARK_TRY(out.countries, codes_of(list));
  }
  if (node.has("not_countries")) {
    DAYMARK_TRY(const JsonNode list, node.at("not_countries"));
    DAYMARK_TRY(out.not_countries, codes_of(list));
  }
  if (node.has("polygon")) {
    DAYMARK_TRY(const JsonNode polygon, node.at("polygon"));
    out.polygon = print_json(polygon.value());
  }
  if (node.has("near") || node.has("within_km")) DAYMARK_CHECK(read_circle(node, out));
  return {};
}

Outcome<ZoneClause> read_zone(const JsonNode& node) {
  DAYMARK_CHECK(node.has_only(
      {"fence", "countries", "not_countries", "near", "within_km", "polygon", "still"}));
  ZoneClause out;
  DAYMARK_CHECK(read_area(node, out));
  if (node.has("fence")) {
    DAYMARK_TRY(const JsonNode fence, node.at("fence"));
    DAYMARK_TRY(out.fence, fence.boolean());
  }
  if (node.has("still")) {
    DAYMARK_TRY(const JsonNode still, node.at("still"));
    DAYMARK_TRY(out.still, still.whole_seconds());
  }
  const bool inside = !out.countries.empty() || !out.near.empty() || !out.polygon.empty();
  const int asked = static_cast<int>(inside) + static_cast<int>(!out.not_countries.empty()) +
                    static_cast<int>(out.fence);
  if (asked == 1) return out;
  return refuse(errc::json_malformed, node.path(),
                "give exactly one of: \"fence\": true; not_countries; or a zone made of countries, "
                "near with within_km, and polygon");
}

Outcome<std::vector<Standing>> read_standings(const JsonNode& root) {
  if (!root.has("standings"))
    return std::vector{Standing::observing, Standing::licensed, Standing::grace};
  DAYMARK_TRY(const JsonNode node, root.at("standings"));
  DAYMARK_TRY(const std::vector<JsonNode> items, node.items(standing_names.size()));
  std::vector<Standing> out;
  out.reserve(items.size());
  for (const JsonNode& item : items) {
    DAYMARK_TRY(const std::size_t number, item.word(released_to));
    out.push_back(static_cast<Standing>(number));
  }
  return out.empty() ? Outcome<std::vector<Standing>>(node.must_be("a list that is not empty"))
                     : std::move(out);
}

/// Reads a positive duration, or returns `otherwise` if the field is absent.
Outcome<Millis> read_span(const JsonNode& root, const char* name, Millis otherwise) {
  if (!root.has(name) && otherwise > Millis{0}) return otherwise;
  DAYMARK_TRY(const JsonNode node, root.at(name));
  DAYMARK_TRY(const Millis span, node.whole_seconds());
  return span > Millis{0} && span <= lasts_most ? Outcome<Millis>(span)
                                                : node.must_be("within the allowed range");
}

Outcome<void> read_lists(const JsonNode& root, ReleasePolicy& out) {
  if (root.has("charter")) {
    DAYMARK_TRY(const JsonNode node, root.at("charter"));
    DAYMARK_TRY(out.charter, node.bytes<sizeof(Digest)>());
  }
  if (root.has("chips")) {
    DAYMARK_TRY(const JsonNode node, root.at("chips"));
    DAYMARK_CHECK(read_hashes<ChipId::size>(node, out.chips));
  }
  if (root.has("firmware")) {
    DAYMARK_TRY(const JsonNode node, root.at("firmware"));
    DAYMARK_CHECK(read_hashes<sizeof(Digest)>(node, out.firmware));
  }
  if (!root.has("programs")) return {};
  DAYMARK_TRY(const JsonNode node, root.at("programs"));
  return read_hashes<sizeof(Digest)>(node, out.programs);
}

Outcome<void> read_clauses(const JsonNode& root, ReleasePolicy& out) {
  if (root.has("zone")) {
    DAYMARK_TRY(const JsonNode node, root.at("zone"));
    DAYMARK_TRY(out.zone, read_zone(node));
  }
  if (root.has("level")) {
    DAYMARK_TRY(const JsonNode node, root.at("level"));
    DAYMARK_TRY(const std::size_t level, node.word(level_names));
    out.level = static_cast<Level>(level);
  }
  if (root.has("licence")) {
    DAYMARK_TRY(const JsonNode node, root.at("licence"));
    DAYMARK_TRY(out.licence, node.boolean());
  }
  return {};
}

/// Checks that a request can prove what the policy asks for.
Outcome<void> check_shown(const ReleasePolicy& policy) {
  if (policy.charter) return {};
  if (policy.chips.empty()) return refuse(errc::release_anybody, "policy");
  const bool is_ranged = policy.zone && policy.zone->is_ranged();
  const char* const member = is_ranged                          ? "policy.zone"
                             : policy.licence                   ? "policy.licence"
                             : policy.level >= Level::tpm_bound ? "policy.level"
                                                                : nullptr;
  return member == nullptr ? Outcome<void>{} : refuse(errc::release_unshown, member);
}

Outcome<std::optional<geo::Country>> united_area(const std::vector<std::string>& codes,
                                                 const std::string& polygon,
                                                 const geo::Borders& borders) {
  std::vector<geo::Country> parts;
  if (!polygon.empty()) {
    DAYMARK_TRY(const auto polygons, about(geo::parse_polygons(polygon), "policy.zone.polygon"));
    for (const geo::CountryBorders& one : polygons) {
      DAYMARK_TRY(geo::Country area, about(geo::Country::build(one), "policy.zone.polygon"));
      parts.push_back(std::move(area));
    }
    DAYMARK_TRY(const geo::Country all,
                about(geo::Country::united("polygon", parts), "policy.zone.polygon"));
    parts = {all};
  }
  // A policy must keep its meaning when a group gets a new edition.
  for (const std::string& code : codes) {
    if (borders.full_name(code) != code) {
      return refuse(errc::usage_wrong, "policy.zone",
                    "Write the full name " + borders.full_name(code));
    }
  }
  if (codes.empty() && parts.empty()) return std::nullopt;
  return borders.area(codes, parts);
}

}  // namespace

std::string_view name_of(governor::Standing standing) {
  return standing_names.at(std::to_underlying(standing));
}

Outcome<ReleasePolicy> parse_policy(std::string_view text) {
  DAYMARK_TRY(const JsonDocument document,
              JsonDocument::parse(text, {.name = "policy", .path_is_subject = true}));
  const JsonNode root = document.root("policy");
  DAYMARK_CHECK(root.has_only({"charter", "chips", "zone", "firmware", "programs", "level",
                               "standings", "licence", "request_age", "lasts"}));
  ReleasePolicy out;
  DAYMARK_CHECK(read_lists(root, out));
  DAYMARK_CHECK(read_clauses(root, out));
  DAYMARK_TRY(out.standings, read_standings(root));
  DAYMARK_TRY(out.request_age, read_span(root, "request_age", request_age_default));
  DAYMARK_TRY(out.lasts, read_span(root, "lasts", {}));
  DAYMARK_CHECK(check_shown(out));
  return out;
}

Outcome<geo::Zone> zone_of(const ZoneClause& clause, const geo::Borders& borders) {
  DAYMARK_TRY(const auto excluded, united_area(clause.not_countries, "", borders));
  if (excluded) return geo::Zone::not_in(*excluded);
  std::vector<geo::Zone> parts;
  DAYMARK_TRY(const auto area, united_area(clause.countries, clause.polygon, borders));
  if (area) parts.push_back(geo::Zone::in(*area));
  if (!clause.near.empty()) {
    DAYMARK_TRY(const geo::LatLon centre,
                about(geo::LatLon::parse(clause.near), "policy.zone.near"));
    constexpr double metres = 1000;
    DAYMARK_TRY(geo::Zone circle, about(geo::Zone::within(centre, {clause.within_km * metres}),
                                        "policy.zone.within_km"));
    parts.push_back(std::move(circle));
  }
  return parts.size() == 1 ? parts.front() : geo::Zone::any_of(std::move(parts));
}

}  // namespace daymark::sealing
