// Determines from the beacon receipts where and when an answer was made.
#include <algorithm>
#include <limits>

#include "daymark/geo/lat_lon.h"
#include "daymark/inventory/stocktake/check_answer_internal.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/locate/options.h"
#include "daymark/ranging/receipt.h"

namespace daymark::stocktake::internal {

namespace {

constexpr double e7 = 1e7;
constexpr double nanos_per_ms = 1e6;
constexpr double metres_per_km = 1e3;

/// A beacon's statement that the answer was within `km` of `place` at `time`.
struct Timing {
  geo::LatLon place;
  double km = 0;
  UnixMillis time;
  Millis radius;
};

geo::LatLon place_of(const order::PlaceE7& place) {
  return geo::LatLon::of(place.latitude / e7, place.longitude / e7).value_or(geo::LatLon());
}

/// Invalid receipts are ignored.
std::vector<Timing> timings_of(const Challenge& challenge, const StocktakeAnswer& answer) {
  std::vector<Timing> out;
  for (const BeaconReceipt& one : answer.receipts) {
    const auto beacon = std::ranges::find(challenge.beacons, one.beacon, &ListeningBeacon::key);
    if (beacon == challenge.beacons.end()) continue;
    const order::BeaconEntry entry{beacon->name, {}, beacon->key, beacon->place};
    const auto verified =
        ranging::verify_receipt(one.receipt, {&entry, answer.statement.key, answer.digest});
    if (!verified) continue;
    const ranging::Receipt& receipt = verified->receipt();
    const double one_way_ms =
        static_cast<double>(receipt.least_round_trip.value) / nanos_per_ms / 2;
    out.push_back({place_of(beacon->place), one_way_ms * locate::light.km_per_ms, receipt.time,
                   receipt.radius});
  }
  return out;
}

/// Returns the upper bound on the distance from the site. This is the distance from the site to a
/// beacon, plus the distance that light can have travelled from there.
double km_most_from(const Site& hall, const std::vector<Timing>& timings) {
  const geo::LatLon centre = place_of(hall.place);
  double out = std::numeric_limits<double>::infinity();
  for (const Timing& one : timings)
    out = std::min(out, geo::distance(centre, one.place).value / metres_per_km + one.km);
  return out;
}

/// Finds the site that the host names, in any spelling. It may belong to another challenge, because
/// a host may answer every challenge that it receives. Returns null for an unknown site.
const Site* hall_named(std::span<const PosedChallenge> posed, const Challenge& challenge,
                       const std::string& name) {
  const auto found_in = [&](const Challenge& where) -> const Site* {
    const auto found = std::ranges::find_if(
        where.halls, [&](const Site& hall) { return is_same_hall(hall.name, name); });
    return found == where.halls.end() ? nullptr : &*found;
  };
  const Site* out = name.empty() ? nullptr : found_in(challenge);
  for (const PosedChallenge& other : posed) {
    if (out == nullptr && !name.empty()) out = found_in(other.challenge);
  }
  return out;
}

/// For a host that names no known site, returns the only site or the one that best fits its round
/// trips.
const Site* hall_fitting(const Challenge& challenge, const std::vector<Timing>& timings) {
  if (challenge.halls.size() == 1) return &challenge.halls.front();
  if (timings.empty()) return nullptr;
  const auto reach = [&](const Site& hall) { return km_most_from(hall, timings); };
  return &*std::ranges::min_element(challenge.halls, {}, reach);
}

/// Uses the first beacon that saw the answer, because the answer existed by then.
void judge_time(const Challenge& challenge, const std::vector<Timing>& timings, Sighting& out) {
  if (timings.empty()) return;
  const Timing& first = *std::ranges::min_element(timings, {}, &Timing::time);
  out.time = first.time;
  if (first.time + first.radius < challenge.from) out.time_reason.code = errc::stocktake_early;
  if (first.time - first.radius > challenge.until) out.time_reason.code = errc::stocktake_late;
}

}  // namespace

bool is_same_hall(const std::string& a, const std::string& b) {
  return normal_serial(a) == normal_serial(b);
}

Sighting see_answer(std::span<const PosedChallenge> posed, const Challenge& challenge,
                    const StocktakeAnswer& answer) {
  Sighting out;
  const std::vector<Timing> timings = timings_of(challenge, answer);
  judge_time(challenge, timings, out);
  // Otherwise a late host would do better by avoiding the beacons.
  if (!challenge.beacons.empty() && timings.empty()) out.far.code = errc::stocktake_untimed;
  if (challenge.halls.empty()) return out;
  out.hall = hall_named(posed, challenge, answer.statement.hall);
  out.is_named = out.hall != nullptr;
  if (!out.is_named) out.hall = hall_fitting(challenge, timings);
  if (out.hall != nullptr && !timings.empty()) out.km_most = km_most_from(*out.hall, timings);
  if (out.km_most && out.hall->radius_km > 0 && *out.km_most > out.hall->radius_km) {
    out.far.code = errc::stocktake_far;
  }
  return out;
}

}  // namespace daymark::stocktake::internal
