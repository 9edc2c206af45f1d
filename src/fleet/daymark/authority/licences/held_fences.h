// Finds the geofences that GPUs will hold after a notice period, from the licences issued so far.
#pragma once

#include <map>
#include <optional>

#include "daymark/authority/licences/leaf_archive.h"
#include "daymark/authority/storage/records.h"
#include "daymark/order/leaf.h"

namespace daymark::authority {

struct HeldFence {
  order::Fence fence;
  std::uint64_t gpus = 0;
  /// Set if the geofence is only announced to some of these GPUs: the latest of its starts.
  std::optional<UnixMillis> starts;
};

struct HeldFences {
  std::map<Digest, HeldFence> fences;  ///< By order::fence_id.
  std::optional<std::uint64_t> next;   ///< The first slot of the next page, if there is one.
};

/// Replays the recent licences of a page of GPUs, beginning at `first_slot`, through the
/// reference model, and assumes that each GPU has received the first answer to each of its
/// requests. A geofence is left out if other terms replace it within the notice period. Errors:
/// those of the records and the archive.
[[nodiscard]] Outcome<HeldFences> find_held_fences(Records& records, LeafArchive& archive,
                                                   std::uint64_t first_slot, UnixMillis now,
                                                   const order::Charter& charter);

}  // namespace daymark::authority
