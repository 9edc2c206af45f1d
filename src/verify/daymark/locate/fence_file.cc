#include "daymark/locate/fence_file.h"

#include <set>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/locate/errors.h"
#include "daymark/order/geofence.h"

namespace daymark::locate {

namespace {

nlohmann::ordered_json zone_field(const ZoneSpec& spec, const FenceTask& task) {
  nlohmann::ordered_json out{{"name", sanitise(task.zone.describe())}};
  if (!spec.included.countries.empty()) out["countries"] = spec.included.countries;
  if (!spec.excluded.countries.empty()) out["not_countries"] = spec.excluded.countries;
  if (!spec.near.empty()) {
    out["near"] = spec.near;
    out["within_km"] = spec.within_km;
  }
  const bool has_polygons =
      !spec.included.polygon_file.empty() || !spec.excluded.polygon_file.empty();
  if (has_polygons) out["polygons"] = true;
  out["speed_km_per_ms"] = task.speed.km_per_ms;
  return out;
}

nlohmann::ordered_json alternative_field(const FenceChoice& choice, const FenceSource& source) {
  nlohmann::ordered_json clauses = nlohmann::ordered_json::array();
  for (const FenceLimit& limit : choice.limits) {
    nlohmann::ordered_json clause{{"beacon", limit.beacon}, {"rtt_us", limit.rtt_us}};
    if (source.charter != nullptr) {
      const order::BeaconEntry& beacon = source.charter->beacons[limit.beacon];
      clause["key"] = to_hex(beacon.key.bytes);
      clause["operator"] = beacon.operator_name;
      clause["lat"] = beacon.place.latitude / 1e7;
      clause["lon"] = beacon.place.longitude / 1e7;
    }
    clauses.push_back(std::move(clause));
  }
  return {{"needed", choice.needed},
          {"clauses", std::move(clauses)},
          {"zone", zone_field(source.zone, source.task)}};
}

Outcome<ZoneSpec> read_zone_spec(const JsonNode& zone) {
  ZoneSpec out;
  if (const auto countries = zone.find("countries")) {
    DAYMARK_TRY(out.included.countries, countries->texts());
  }
  if (const auto countries = zone.find("not_countries")) {
    DAYMARK_TRY(out.excluded.countries, countries->texts());
  }
  if (const auto near = zone.find("near")) {
    DAYMARK_TRY(out.near, near->text());
    DAYMARK_TRY(const JsonNode radius, zone.at("within_km"));
    DAYMARK_TRY(out.within_km, radius.real());
  }
  return out;
}

Outcome<bool> proves_zone(const order::Fence& fence, const order::FenceAlternative& alternative,
                          FenceTask task) {
  task.faults = fence.faults;
  FenceChoice choice{alternative.needed, {}};
  for (const order::FenceClause& clause : order::clauses_of(alternative)) {
    const order::FenceBeacon& beacon = fence.beacons[clause.beacon];
    DAYMARK_TRY(const geo::LatLon place,
                about(geo::LatLon::of(1e-7 * beacon.place.latitude, 1e-7 * beacon.place.longitude),
                      "beacon"));
    choice.limits.push_back({task.beacons.size(), clause.round_trip_us_max});
    task.beacons.push_back({{}, place, std::to_string(beacon.operator_index)});
  }
  return is_sound(choice, task);
}

}  // namespace

nlohmann::ordered_json fence_field(const FenceSource& source) {
  nlohmann::ordered_json alternatives = nlohmann::ordered_json::array();
  for (const FenceChoice& choice : source.fence.choices)
    alternatives.push_back(alternative_field(choice, source));
  return {{"faults", source.task.faults}, {"alternatives", std::move(alternatives)}};
}

Outcome<void> add_next_alternatives(nlohmann::ordered_json& field, const FenceSource& next) {
  nlohmann::ordered_json& alternatives = field["alternatives"];
  for (const FenceChoice& choice : next.fence.choices) {
    nlohmann::ordered_json added = alternative_field(choice, next);
    // An authority of an earlier release would look for these positions in the wrong charter.
    for (nlohmann::ordered_json& clause : added["clauses"])
      clause.erase("beacon");
    added["next"] = {{"revision", next.charter->revision},
                     {"beacons", to_hex(order::beacons_id(*next.charter))},
                     {"faults", next.task.faults}};
    alternatives.push_back(std::move(added));
  }
  std::set<std::string> beacons;
  for (nlohmann::ordered_json& alternative : alternatives) {
    for (nlohmann::ordered_json& clause : alternative["clauses"]) {
      beacons.insert(print_json(clause["key"]) + print_json(clause["lat"]) +
                     print_json(clause["lon"]));
    }
  }
  const bool fits =
      beacons.size() <= order::beacons_max && alternatives.size() <= order::fence_alternatives_max;
  if (fits) return {};
  return refuse(errc::locate_fence_beacons, "geofence",
                fmt::format("Both charters together need {} beacons and {} alternatives, but a "
                            "licence has room for 8 of each. Amend the charter with --end-fence, "
                            "and compile the geofence afterwards",
                            beacons.size(), alternatives.size()));
}

Outcome<CheckedZone> check_zone(std::string_view zone_json, const order::Fence& fence,
                                const order::FenceAlternative& alternative,
                                const geo::Borders* borders) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(zone_json, {"zone"}));
  const JsonNode root = document.root();
  DAYMARK_TRY(const JsonNode name, root.at("name"));
  DAYMARK_TRY(const std::string stated, name.text());
  CheckedZone out{sanitise(stated), ZoneProof::unchecked};
  if (borders == nullptr || root.has("polygons")) return out;
  DAYMARK_TRY(const ZoneSpec spec, read_zone_spec(root));
  const Outcome<geo::Zone> zone = build_zone(spec, *borders);
  if (!zone) return out;
  FenceTask task{*zone, {}, {}};
  if (const auto speed = root.find("speed_km_per_ms")) {
    DAYMARK_TRY(task.speed.km_per_ms, speed->real(0.001, 1000));
  }
  out.name = sanitise(zone->describe());
  if (task.speed.km_per_ms < light.km_per_ms) {
    out.name += fmt::format(" if no signal is faster than {:.1f} km/ms", task.speed.km_per_ms);
  }
  DAYMARK_TRY(bool is_proven, proves_zone(fence, alternative, task));
  if (!is_proven) {
    // Earlier releases compiled geofences up to the lines, and their licences must still be signed.
    task.zone = zone->without_margin();
    DAYMARK_TRY(is_proven, proves_zone(fence, alternative, std::move(task)));
    if (is_proven) out.name += " if the borders are exact";
  }
  out.proof = is_proven ? ZoneProof::proven : ZoneProof::unproven;
  return out;
}

}  // namespace daymark::locate
