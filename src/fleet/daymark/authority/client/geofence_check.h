// Checks an amendment against the fleet's geofences before anybody signs it (PROTOCOL §14.6).
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/authority/client/client.h"
#include "daymark/order/charter.h"

namespace daymark::client {

/// A geofence that would mean something else, or could not be met, after an amendment. The texts
/// come from the authority, and are safe to print.
struct GeofenceConflict {
  Digest id{};
  std::string name;
  std::string reason;
  bool in_terms = false;             ///< The licence terms contain it.
  std::uint64_t gpus = 0;            ///< How many GPUs would hold it after the amendment.
  std::optional<UnixMillis> starts;  ///< Set while it is only announced to some of them.
};

struct GeofenceCheck {
  const order::Charter& current;
  const order::Charter& next;
  /// Asks the authority to end the conflicting geofences when the amendment is logged.
  bool ends = false;
  /// The licence terms that the authority will use, in case it does not issue licences yet.
  std::string terms;
};

/// Returns the geofences that the amendment ends, and so nothing unless `check.ends` is set. The
/// authority is asked only if the amendment changes something that geofences depend on. Errors:
/// errc::locate_fence_amendment, which lists the conflicts and what to do;
/// errc::authority_not_found from an authority of an earlier release; those of the client.
[[nodiscard]] Outcome<std::vector<GeofenceConflict>> check_geofences(
    const authority::AuthorityClient& server, const GeofenceCheck& check);

}  // namespace daymark::client
