// Writes the "fence" field of licence terms with its zone and its beacons' keys, and checks a
// licence's geofence against such a zone (docs/spec/ranging.md).
#pragma once

#include <string>
#include <string_view>

#include <nlohmann/json_fwd.hpp>

#include "daymark/locate/fence_inputs.h"
#include "daymark/order/leaf.h"

namespace daymark::locate {

/// A geofence that holds, and what it was compiled from.
struct FenceSource {
  const CompiledFence& fence;
  const FenceTask& task;
  const ZoneSpec& zone;
  /// The charter that lists the task's beacons. If it is null, clauses have only their positions.
  const order::Charter* charter = nullptr;
};

[[nodiscard]] nlohmann::ordered_json fence_field(const FenceSource& source);

/// Adds the alternatives that replace the others when the amendment to `next.charter` takes effect.
/// Errors: errc::locate_fence_beacons if a licence has no room for both.
[[nodiscard]] Outcome<void> add_next_alternatives(nlohmann::ordered_json& field,
                                                  const FenceSource& next);

enum class ZoneProof {
  proven,     ///< Only a key inside the zone can meet the limits (PROTOCOL §9.5).
  unproven,   ///< The limits do not show that.
  unchecked,  ///< The zone has polygons, or cannot be built from the borders.
};

struct CheckedZone {
  std::string name;  ///< Safe to print. Unless the zone is unchecked, it is derived from its shape.
  ZoneProof proof = ZoneProof::unchecked;
};

/// Checks one alternative of a geofence against the "zone" field that is stated for it, which is
/// not trusted. Without `borders` the zone stays unchecked. Errors: errc::json_malformed.
[[nodiscard]] Outcome<CheckedZone> check_zone(std::string_view zone_json, const order::Fence& fence,
                                              const order::FenceAlternative& alternative,
                                              const geo::Borders* borders);

}  // namespace daymark::locate
