// A release policy, which defines who may receive a data owner's key. It is written in JSON. Each
// field is a clause, and a refusal names the clause that was not met.
//
//   {"charter": "3ba5…", "zone": {"not_countries": ["ZA"]}, "licence": true, "lasts": "8h"}
//
// docs/spec/sealed-data.md lists all fields. An omitted clause is not checked, except that the
// chip's state and the request's age have defaults. A policy must name a charter or a list of
// chips.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/ids.h"
#include "daymark/base/level.h"
#include "daymark/base/units.h"
#include "daymark/geo/borders.h"
#include "daymark/geo/zone.h"
#include "daymark/governor/standing.h"

namespace daymark::sealing {

/// Where the chip must be proven to be.
struct ZoneClause {
  /// The governor itself must report that it is inside its licence's geofence.
  bool fence = false;
  std::vector<std::string> countries;
  std::vector<std::string> not_countries;
  std::string near;  ///< "LAT,LON", with `within_km`
  double within_km = 0;
  std::string polygon;  ///< GeoJSON
  /// The chip is assumed not to have moved since measurements up to this age. Older ones are
  /// widened by the distance that it could have travelled (PROTOCOL §9.4).
  Millis still;

  /// True if round trips to beacons must prove the location.
  [[nodiscard]] bool is_ranged() const { return !fence; }
};

struct ReleasePolicy {
  std::optional<Digest> charter;  ///< Fingerprint of the fleet's first charter.
  std::vector<ChipId> chips;      ///< Empty means any chip.
  std::optional<ZoneClause> zone;
  std::vector<Digest> firmware;  ///< Digests of the governor's program; empty means any.
  std::vector<Digest> programs;  ///< Programs that may read the data; empty means any.
  Level level = Level::declared;
  std::vector<governor::Standing> standings;
  bool licence = false;  ///< Requires a valid licence, and ends the release with it.
  Millis request_age;    ///< Maximum age of a request, by the chip's own clock.
  Millis lasts;          ///< How long a release lasts.
};

/// The name that a policy uses for this state.
[[nodiscard]] std::string_view name_of(governor::Standing standing);

/// Errors, with the field as the subject: errc::json_malformed and those of its value;
/// errc::release_anybody; errc::release_unshown if a clause needs evidence that the other clauses
/// do not ask for.
[[nodiscard]] Outcome<ReleasePolicy> parse_policy(std::string_view text);

/// The area of a zone that round trips must prove. Errors: errc::country_*, errc::polygon_*,
/// errc::place_malformed, errc::distance_malformed.
[[nodiscard]] Outcome<geo::Zone> zone_of(const ZoneClause& clause, const geo::Borders& borders);

}  // namespace daymark::sealing
