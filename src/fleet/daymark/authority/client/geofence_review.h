// Shows a batch's signers what the geofences in its licences mean.
#pragma once

#include <map>
#include <optional>
#include <string>

#include <nlohmann/json_fwd.hpp>

#include "daymark/authority/client/client.h"
#include "daymark/geo/borders.h"
#include "daymark/order/leaf.h"

namespace daymark::client {

/// All texts are safe to print.
struct ReviewedGeofence {
  Digest id{};
  std::string zone;  ///< Such as "not in CN". It is empty unless all alternatives state one.
  /// Whether the limits prove the zone. It is empty if the zone could not be checked.
  std::optional<bool> is_proven;
  std::string label;    ///< The short ID and the zone, for the line of a licence.
  std::string details;  ///< Lines with the limits and any warnings.
};

/// A licence contains only limits on round trips. The zone comes from the authority, which is not
/// trusted, so it is checked against those limits. Nothing here refuses a batch.
class GeofenceReview {
 public:
  /// Zones stay unchecked if `borders_file` cannot be read. The references must outlive the object.
  GeofenceReview(const authority::AuthorityClient& server, const order::Charter& charter,
                 std::string borders_file)
      : server_(server), charter_(charter), borders_file_(std::move(borders_file)) {}

  /// Returns null for a leaf without a geofence. Each geofence is fetched and checked once.
  [[nodiscard]] const ReviewedGeofence* of(const order::Leaf& leaf);

  /// The details of all geofences so far.
  [[nodiscard]] std::string text() const;

 private:
  [[nodiscard]] Outcome<void> check_zones(const order::Fence& fence, ReviewedGeofence& out);

  const authority::AuthorityClient& server_;
  const order::Charter& charter_;
  std::string borders_file_;
  std::optional<Outcome<geo::Borders>> borders_;
  std::map<Digest, ReviewedGeofence> reviewed_;
};

/// {"id", "zone", "zone_proven", "faults", "alternatives"}, as in docs/spec/ranging.md.
[[nodiscard]] nlohmann::ordered_json geofence_json(const order::Fence& fence,
                                                   const ReviewedGeofence& reviewed);

}  // namespace daymark::client
