// Answers "where is this GPU?" from an observation, with the names of places.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <vector>

#include "daymark/geo/place_names.h"
#include "daymark/locate/gpu/observation.h"

namespace daymark::evidence {
class Basis;
}  // namespace daymark::evidence

namespace daymark::locate {

struct LocationQuery {
  std::optional<geo::Zone> zone;  ///< Without one, the answer only describes the region.
  Speed speed = light;
  std::optional<UnixMillis> now = {};  ///< Without it, the caller must check the age.
  Millis max_age = {};
};

/// A circle around a city that contains every location that the measurements allow.
struct NamedCircle {
  geo::City city;
  double radius_km = 0;  ///< Rounded up to two significant digits.
};

/// Why a measurement does not count, whatever it shows.
enum class EvidenceDoubt : std::uint8_t { untrusted, too_old, future, moved };

struct Location {
  Observation observation;
  /// Without a zone, the verdict is `inside` if the measurements bound the location at all.
  PlaceVerdict verdict;
  bool has_zone = false;
  std::optional<NamedCircle> circle;
  Translated sentence;  ///< Such as "within 410 km of Singapore; not in China".
  std::vector<EvidenceDoubt> doubts;
  Translated finding;                ///< The sentence without the doubts.
  std::vector<geo::Verdict> claims;  ///< For each part of a zone with both "in" and "not in".

  /// True if the measurement counts, and shows the zone or, without one, any location.
  [[nodiscard]] bool holds() const;
};

/// What is being checked, such as "not in China".
[[nodiscard]] Translated claim_of(const geo::Zone& zone, const geo::PlaceNames& names);

/// Every disc is widened for the age of its measurement (PROTOCOL §9.4). Errors: those of judge().
[[nodiscard]] Outcome<Location> find_location(Observation observation, const LocationQuery& query,
                                              const geo::PlaceNames& names);

/// The evidence for the claim that one GPU is in the zone or, without one, in the region. A
/// location belongs to the key that was measured, so it is at most reported. Only trusted
/// measurements can contradict it.
[[nodiscard]] evidence::Basis basis_of(const Location& location);

/// Works like find_location, but computes the region of equal measurements only once. It is not
/// thread-safe.
class Locator {
 public:
  /// Both arguments must outlive it.
  Locator(const LocationQuery& query, const geo::PlaceNames& names)
      : query_(query), names_(names) {}

  [[nodiscard]] Outcome<Location> find(Observation observation);

 private:
  const LocationQuery& query_;
  const geo::PlaceNames& names_;
  std::map<std::string, Location> by_measurements_;
};

/// Calls find_location for each observation, on all cores.
[[nodiscard]] Outcome<std::vector<Location>> find_locations(std::vector<Observation> observations,
                                                            const LocationQuery& query,
                                                            const geo::PlaceNames& names);

}  // namespace daymark::locate
