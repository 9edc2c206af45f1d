// To whom a data owner's key may go, as the owner writes it: JSON, of which each member is a clause
// that a refusal names.
//
//   {"charter": "3ba5…", "zone": {"not_countries": ["ZA"]}, "licence": true, "lasts": "8h"}
//
// docs/spec/sealed-data.md lists all members. What is not written is not asked, but for standings,
// the age of a request and that some charter or list of chips is named.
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

/// Where the chip has to be shown.
struct ZoneClause {
  bool fence = false;  ///< by the governor itself: inside the fence of its licence
  std::vector<std::string> countries;
  std::vector<std::string> not_countries;
  std::string near;  ///< "LAT,LON", with `within_km`
  double within_km = 0;
  std::string polygon;  ///< GeoJSON
  /// Round trips up to this old count as if the chip had not moved since; what it may have moved
  /// since older ones widens them (PROTOCOL §9.4).
  Millis still;

  /// Whether round trips to beacons have to show it.
  [[nodiscard]] bool is_ranged() const { return !fence; }
};

struct ReleasePolicy {
  std::optional<Digest> charter;  ///< fingerprint of the fleet's first one
  std::vector<ChipId> chips;      ///< empty: any
  std::optional<ZoneClause> zone;
  std::vector<Digest> firmware;  ///< of the governor's program; empty: any
  std::vector<Digest> programs;  ///< that may read the data; empty: any
  Level level = Level::declared;
  std::vector<governor::Standing> standings;
  bool licence = false;  ///< one that holds, and that the release does not outlast
  Millis request_age;    ///< by the chip's own clock
  Millis lasts;          ///< a release, from when it is made
};

/// As a policy writes it.
[[nodiscard]] std::string_view name_of(governor::Standing standing);

/// Errors, with the member: errc::json_malformed and those of its value; errc::release_anybody,
/// errc::release_unshown where a clause can't be shown with what the others ask for.
[[nodiscard]] Outcome<ReleasePolicy> parse_policy(std::string_view text);

/// The area of a clause that round trips have to show. Errors: errc::country_*, errc::polygon_*,
/// errc::place_malformed, errc::distance_malformed.
[[nodiscard]] Outcome<geo::Zone> zone_of(const ZoneClause& clause, const geo::Borders& borders);

}  // namespace daymark::sealing
