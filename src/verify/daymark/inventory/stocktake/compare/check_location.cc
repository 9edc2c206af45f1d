// Determines from the beacon receipts where and when an answer was made.
#include <algorithm>
#include <limits>

#include "daymark/inventory/stocktake/compare/answer_timing.h"
#include "daymark/inventory/stocktake/compare/check_answer_internal.h"
#include "daymark/inventory/stocktake/errors.h"
#include "daymark/locate/verdict.h"
#include "daymark/ranging/receipt.h"

namespace daymark::stocktake::internal {

namespace {

constexpr double e7 = 1e7;
constexpr double nanos_per_ms = 1e6;
constexpr double metres_per_km = 1e3;

geo::LatLon place_of(const order::PlaceE7& place) {
  return geo::LatLon::of(place.latitude / e7, place.longitude / e7).value_or(geo::LatLon());
}

/// Invalid receipts are left out.
std::vector<RoundTrip> measurements_of(const Challenge& challenge, const StocktakeAnswer& answer) {
  std::vector<RoundTrip> out;
  for (const BeaconReceipt& one : answer.receipts) {
    const auto beacon = std::ranges::find(challenge.beacons, one.beacon, &ListeningBeacon::key);
    if (beacon == challenge.beacons.end()) continue;
    const order::BeaconEntry entry{beacon->name, {}, beacon->key, beacon->place};
    const auto verified =
        ranging::verify_receipt(one.receipt, {&entry, answer.statement.key, answer.digest});
    if (!verified) continue;
    const ranging::Receipt& receipt = verified->receipt();
    out.push_back({beacon->key, place_of(beacon->place),
                   static_cast<double>(receipt.least_round_trip.value) / nanos_per_ms, receipt.time,
                   receipt.radius});
  }
  return out;
}

/// Returns the upper bound on the distance from the site. This is the distance from the site to a
/// beacon, plus the distance that light can have travelled from there.
double km_most_from(const Site& site, const std::vector<RoundTrip>& measurements) {
  const geo::LatLon centre = place_of(site.place);
  double out = std::numeric_limits<double>::infinity();
  for (const RoundTrip& one : measurements) {
    const double km = one.rtt_ms / 2 * locate::light.km_per_ms;
    out = std::min(out, geo::distance(centre, one.place).value / metres_per_km + km);
  }
  return out;
}

/// Finds the site that the host names, in any spelling. It may belong to another challenge, because
/// a host may answer every challenge that it receives. Returns null for an unknown site.
const Site* find_site(std::span<const IssuedChallenge> issued, const Challenge& challenge,
                      const std::string& name) {
  const auto found_in = [&](const Challenge& where) -> const Site* {
    const auto found = std::ranges::find_if(
        where.halls, [&](const Site& site) { return is_same_site(site.name, name); });
    return found == where.halls.end() ? nullptr : &*found;
  };
  const Site* out = name.empty() ? nullptr : found_in(challenge);
  for (const IssuedChallenge& other : issued) {
    if (out == nullptr && !name.empty()) out = found_in(other.challenge);
  }
  return out;
}

/// For a host that names no known site, returns the only site or the one that best fits its round
/// trips.
const Site* best_fitting_site(const Challenge& challenge,
                              const std::vector<RoundTrip>& measurements) {
  if (challenge.halls.size() == 1) return &challenge.halls.front();
  if (measurements.empty()) return nullptr;
  const auto reach = [&](const Site& site) { return km_most_from(site, measurements); };
  return &*std::ranges::min_element(challenge.halls, {}, reach);
}

/// Uses the first beacon that saw the answer, because the answer existed by then.
void check_time(const Challenge& challenge, const std::vector<RoundTrip>& measurements,
                std::optional<UnixMillis> now, LocationCheck& out) {
  constexpr Millis clock_tolerance = minutes(5);
  if (!measurements.empty()) {
    const RoundTrip& first = *std::ranges::min_element(measurements, {}, &RoundTrip::time);
    out.time = first.time;
    // Hosts answer as soon as the window opens, so a slightly slow beacon would reject them all.
    if (first.time + first.clock_error + clock_tolerance < challenge.from)
      out.time_reason.code = errc::stocktake_early;
    if (first.time - first.clock_error > challenge.until)
      out.time_reason.code = errc::stocktake_late;
  }
  if (now && out.time.value_or(challenge.from) > *now + clock_tolerance)
    out.time_reason.code = errc::stocktake_future;
}

/// For an answer that no single beacon puts at its site. Several beacons together may do so, or
/// they may rule the site out. A collector of BMC answers may be anywhere, so it rules out nothing.
void compare_region(const std::vector<RoundTrip>& measurements, bool is_from_bmc,
                    LocationCheck& out) {
  out.far.code = out.has_bad_receipt ? errc::stocktake_bad_receipt : errc::stocktake_far;
  const double radius_km = out.hall->radius_km;
  const auto site = geo::Zone::within(place_of(out.hall->place), {radius_km * metres_per_km});
  if (!site) return;
  const auto found = locate::judge(
      {}, observation_of(measurements).measurements,
      {.zone = *site, .widening_km_per_s = locate::moving_km_per_s, .with_region = false});
  if (!found) return;
  if (found->verdict == geo::Verdict::inside) {
    out.far = {};
    out.km_most = radius_km;
  } else if (found->verdict == geo::Verdict::outside && !is_from_bmc) {
    out.far.code = errc::stocktake_outside;
  }
}

void check_site(const CheckContext& context, const Challenge& challenge, const std::string& name,
                const std::vector<RoundTrip>& measurements, LocationCheck& out) {
  out.hall = find_site(context.challenges, challenge, name);
  out.is_named = out.hall != nullptr;
  if (!out.is_named) out.hall = best_fitting_site(challenge, measurements);
  if (out.hall != nullptr && !measurements.empty())
    out.km_most = km_most_from(*out.hall, measurements);
}

}  // namespace

bool is_same_site(const std::string& a, const std::string& b) {
  return normal_site(a) == normal_site(b);
}

bool is_far_from_beacons(const Site& site, const Challenge& challenge) {
  if (site.radius_km == 0 || challenge.beacons.empty()) return false;
  return std::ranges::all_of(challenge.beacons, [&](const ListeningBeacon& beacon) {
    return geo::distance(place_of(site.place), place_of(beacon.place)).value / metres_per_km >
           site.radius_km;
  });
}

LocationCheck check_location(const CheckContext& context, const Challenge& challenge,
                             const StocktakeAnswer& answer, bool is_from_bmc) {
  LocationCheck out;
  const std::vector<RoundTrip> measurements = measurements_of(challenge, answer);
  out.has_bad_receipt = measurements.size() < answer.receipts.size();
  check_time(challenge, measurements, context.now, out);
  // Otherwise a late host would do better by avoiding the beacons.
  if (!challenge.beacons.empty() && measurements.empty())
    out.far.code = out.has_bad_receipt ? errc::stocktake_bad_receipt : errc::stocktake_untimed;
  if (!challenge.halls.empty())
    check_site(context, challenge, answer.statement.hall, measurements, out);
  if (measurements.empty()) return out;
  if (out.km_most && out.hall->radius_km > 0 && *out.km_most > out.hall->radius_km)
    compare_region(measurements, is_from_bmc, out);
  out.timing =
      std::make_shared<const AnswerTiming>(AnswerTiming{measurements, out.km_most.value_or(0)});
  return out;
}

}  // namespace daymark::stocktake::internal
