// How a geofence relates to the beacons of a charter (PROTOCOL §14.6).
#pragma once

#include <span>
#include <string>

#include "daymark/order/leaf.h"

namespace daymark::order {

/// A hash that is equal for two geofences exactly if a governor treats them as the same.
[[nodiscard]] Digest fence_id(const Fence& fence);

/// A hash of all that a geofence is compiled for: the key, location and operator of each beacon,
/// and the number of operators that may lie.
[[nodiscard]] Digest beacons_id(const Charter& charter);

[[nodiscard]] inline std::span<const FenceAlternative> alternatives_of(const Fence& fence) {
  return std::span(fence.alternatives).first(fence.alternative_count);
}

[[nodiscard]] inline std::span<const FenceClause> clauses_of(const FenceAlternative& alternative) {
  return std::span(alternative.clauses).first(alternative.clause_count);
}

/// The charter's entry with this key and location, or null. A governor measures no other beacon.
[[nodiscard]] const BeaconEntry* find_beacon(const Charter& charter, const FenceBeacon& beacon);

/// True if the charter has enough of the beacons of at least one alternative.
[[nodiscard]] bool can_be_met(const Fence& fence, const Charter& charter);

/// True if the geofence counts two beacons as independent that have one operator in the charter.
[[nodiscard]] bool splits_operator(const Fence& fence, const Charter& charter);

/// Says why the geofence would mean something else, or might not be met, after an amendment from
/// `current` to `next`, as in "it needs the beacon a, which the amendment removes". The result is
/// empty if the amendment does not affect the geofence.
[[nodiscard]] std::string amendment_conflict(const Fence& fence, const Charter& current,
                                             const Charter& next);

}  // namespace daymark::order
