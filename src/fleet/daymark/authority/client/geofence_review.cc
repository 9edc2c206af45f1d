#include "daymark/authority/client/geofence_review.h"

#include <cmath>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/locate/fence_file.h"
#include "daymark/order/geofence.h"

namespace daymark::client {

namespace {

std::string clause_text(const order::Fence& fence, const order::FenceClause& clause,
                        const order::Charter& charter) {
  const order::FenceBeacon& beacon = fence.beacons[clause.beacon];
  const order::BeaconEntry* const entry = order::find_beacon(charter, beacon);
  return fmt::format("    within {:.0f} km of {:.4f},{:.4f} ({})\n",
                     std::ceil(locate::light.km_per_ms * clause.round_trip_us_max / 2000),
                     beacon.place.latitude / 1e7, beacon.place.longitude / 1e7,
                     entry == nullptr ? "a beacon that is not in the charter in force"
                                      : "beacon " + sanitise(entry->name));
}

std::string zone_label(const ReviewedGeofence& reviewed) {
  if (reviewed.zone.empty()) return "no zone stated";
  if (!reviewed.is_proven) return fmt::format("stated as \"{}\", not checked", reviewed.zone);
  if (*reviewed.is_proven) return reviewed.zone;
  return fmt::format("stated as \"{}\", which its limits do NOT prove", reviewed.zone);
}

std::string geofence_details(const order::Fence& fence, const std::string& label,
                             const order::Charter& charter) {
  std::string out = fmt::format("Geofence {}; operators that may lie: {}\n", label, fence.faults);
  std::string_view joint;
  for (const order::FenceAlternative& alternative : order::alternatives_of(fence)) {
    out += fmt::format("  {}at least {} of:\n", std::exchange(joint, "or "), alternative.needed);
    for (const order::FenceClause& clause : order::clauses_of(alternative))
      out += clause_text(fence, clause, charter);
  }
  if (fence.faults < charter.faults) {
    out += fmt::format("  Warning: the charter assumes that {} of the operators may lie.\n",
                       charter.faults);
  }
  if (!order::can_be_met(fence, charter)) {
    out += "  Warning: no GPU can meet it with the beacons of the charter in force.\n";
  }
  return out;
}

}  // namespace

const ReviewedGeofence* GeofenceReview::of(const order::Leaf& leaf) {
  if (leaf.kind != order::LeafKind::licence || !leaf.has_fence) return nullptr;
  const auto [at, is_new] = reviewed_.try_emplace(order::fence_id(leaf.fence));
  ReviewedGeofence& out = at->second;
  if (!is_new) return &out;
  out.id = at->first;
  // The limits are shown even if the authority states no zone, or a malformed one.
  (void)check_zones(leaf.fence, out);
  out.label = fmt::format("{}: {}", to_hex(out.id).substr(0, 8), zone_label(out));
  out.details = geofence_details(leaf.fence, out.label, charter_);
  return &out;
}

Outcome<void> GeofenceReview::check_zones(const order::Fence& fence, ReviewedGeofence& out) {
  DAYMARK_TRY(const std::string body, server_.get("/geofences/" + to_hex(out.id)));
  DAYMARK_TRY(const JsonDocument answer, JsonDocument::parse(body, {server_.url()}));
  DAYMARK_TRY(const JsonNode list, answer.root().at("zones"));
  DAYMARK_TRY(const auto zones, list.items(fence.alternative_count, fence.alternative_count));
  if (!borders_) borders_ = geo::load_borders(borders_file_);
  std::set<std::string> names;
  std::set<locate::ZoneProof> proofs;
  for (std::size_t i = 0; i < zones.size(); ++i) {
    DAYMARK_TRY(const locate::CheckedZone checked,
                locate::check_zone(print_json(zones[i].value()), fence, fence.alternatives[i],
                                   *borders_ ? &**borders_ : nullptr));
    names.insert(checked.name);
    proofs.insert(checked.proof);
  }
  out.zone = fmt::to_string(fmt::join(names, " or "));
  if (proofs.contains(locate::ZoneProof::unproven) || order::splits_operator(fence, charter_)) {
    out.is_proven = false;
  } else if (!proofs.contains(locate::ZoneProof::unchecked)) {
    out.is_proven = true;
  }
  return {};
}

std::string GeofenceReview::text() const {
  std::string out;
  for (const auto& [id, one] : reviewed_)
    out += one.details;
  return out;
}

nlohmann::ordered_json geofence_json(const order::Fence& fence, const ReviewedGeofence& reviewed) {
  nlohmann::ordered_json out{{"id", to_hex(reviewed.id)},
                             {"zone", nullptr},
                             {"zone_proven", nullptr},
                             {"faults", fence.faults},
                             {"alternatives", nlohmann::ordered_json::array()}};
  if (!reviewed.zone.empty()) out["zone"] = reviewed.zone;
  if (reviewed.is_proven) out["zone_proven"] = *reviewed.is_proven;
  for (const order::FenceAlternative& alternative : order::alternatives_of(fence)) {
    nlohmann::ordered_json clauses = nlohmann::ordered_json::array();
    for (const order::FenceClause& clause : order::clauses_of(alternative)) {
      const order::FenceBeacon& beacon = fence.beacons[clause.beacon];
      clauses.push_back({{"key", to_hex(beacon.key.bytes)},
                         {"lat", beacon.place.latitude / 1e7},
                         {"lon", beacon.place.longitude / 1e7},
                         {"rtt_us", clause.round_trip_us_max}});
    }
    out["alternatives"].push_back({{"needed", alternative.needed}, {"clauses", clauses}});
  }
  return out;
}

}  // namespace daymark::client
