#include "daymark/order/geofence.h"

#include <algorithm>
#include <memory>
#include <set>
#include <vector>

#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/cbor/encode.h"

namespace daymark::order {

namespace {

/// A geofence may also list beacons that none of its clauses uses.
std::vector<FenceBeacon> used_beacons(const Fence& fence) {
  std::set<std::size_t> used;
  for (const FenceAlternative& alternative : alternatives_of(fence)) {
    for (const FenceClause& clause : clauses_of(alternative))
      used.insert(clause.beacon);
  }
  std::vector<FenceBeacon> out;
  out.reserve(used.size());
  for (const std::size_t index : used)
    out.push_back(fence.beacons[index]);
  return out;
}

}  // namespace

Digest fence_id(const Fence& fence) {
  const auto bare = std::make_unique<Leaf>();
  bare->has_fence = true;
  bare->fence = fence;
  return crypto::tagged_hash("daymark geofence v1",
                             cbor::encode([&](cbor::Writer& out) { put_leaf(*bare, out); }));
}

Digest beacons_id(const Charter& charter) {
  std::set<std::string> lines;
  for (const BeaconEntry& beacon : charter.beacon_list()) {
    lines.insert(fmt::format("{} {} {} {}\n", to_hex(beacon.key.bytes), beacon.place.latitude,
                             beacon.place.longitude, to_hex(bytes_of(beacon.operator_name))));
  }
  std::string text = fmt::format("{}\n", charter.faults);
  for (const std::string& line : lines)
    text += line;
  return crypto::tagged_hash("daymark beacons v1", bytes_of(text));
}

const BeaconEntry* find_beacon(const Charter& charter, const FenceBeacon& beacon) {
  for (const BeaconEntry& entry : charter.beacon_list()) {
    if (entry.key == beacon.key && entry.place == beacon.place) return &entry;
  }
  return nullptr;
}

bool can_be_met(const Fence& fence, const Charter& charter) {
  const auto is_listed = [&](const FenceClause& clause) {
    return find_beacon(charter, fence.beacons[clause.beacon]) != nullptr;
  };
  return std::ranges::any_of(alternatives_of(fence), [&](const FenceAlternative& alternative) {
    return std::ranges::count_if(clauses_of(alternative), is_listed) >= alternative.needed;
  });
}

bool splits_operator(const Fence& fence, const Charter& charter) {
  const std::vector<FenceBeacon> used = used_beacons(fence);
  for (const FenceBeacon& one : used) {
    const BeaconEntry* const first = find_beacon(charter, one);
    for (const FenceBeacon& other : used) {
      const BeaconEntry* const second = find_beacon(charter, other);
      const bool is_shared =
          first != nullptr && second != nullptr && first->operator_name == second->operator_name;
      if (is_shared && one.operator_index != other.operator_index) return true;
    }
  }
  return false;
}

std::string amendment_conflict(const Fence& fence, const Charter& current, const Charter& next) {
  for (const FenceBeacon& beacon : used_beacons(fence)) {
    const BeaconEntry* const entry = find_beacon(current, beacon);
    if (entry == nullptr || find_beacon(next, beacon) != nullptr) continue;
    const bool moves = std::ranges::count(next.beacon_list(), beacon.key, &BeaconEntry::key) != 0;
    return fmt::format("it needs the beacon {}, which the amendment {}", entry->name,
                       moves ? "moves" : "removes or replaces");
  }
  if (splits_operator(fence, next) && !splits_operator(fence, current)) {
    return "it needs independent beacons, which the amendment gives to one operator";
  }
  if (next.faults <= current.faults || next.faults <= fence.faults) return {};
  return fmt::format(
      "it assumes that at most {} of the beacon operators lie, which the amendment raises to {}",
      fence.faults, next.faults);
}

}  // namespace daymark::order
