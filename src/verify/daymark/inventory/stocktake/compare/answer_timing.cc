#include "daymark/inventory/stocktake/compare/answer_timing.h"

#include <algorithm>
#include <cmath>

#include "daymark/base/hex.h"

namespace daymark::stocktake {

namespace {

bool fits_no_location(const std::vector<RoundTrip>& trips) {
  locate::Observation seen = observation_of(trips);
  // Every round trip constrains the location, even if one beacon measured several.
  for (std::size_t i = 0; i < seen.measurements.size(); ++i)
    seen.measurements[i].operator_name = std::to_string(i);
  return locate::fits_no_location(seen);
}

}  // namespace

bool are_from_two_places(const AnswerTiming& a, const AnswerTiming& b) {
  std::vector<RoundTrip> both = a.round_trips;
  both.insert(both.end(), b.round_trips.begin(), b.round_trips.end());
  return fits_no_location(both) && !fits_no_location(a.round_trips) &&
         !fits_no_location(b.round_trips);
}

locate::Observation observation_of(const std::vector<RoundTrip>& trips) {
  locate::Observation out;
  out.as_of = std::ranges::min(trips, {}, &RoundTrip::time).time;
  for (const RoundTrip& one : trips) {
    const std::string key = to_hex(one.beacon.bytes);
    const double rtt_ms =
        std::pow(1.1, std::ceil(std::log(std::max(one.rtt_ms, 1e-3)) / std::log(1.1)));
    const Millis age = one.time - out.as_of + one.clock_error + locate::signing_delay_max;
    out.measurements.push_back({key, one.place, key, rtt_ms, seconds(age.value / 1000 + 1)});
  }
  return out;
}

}  // namespace daymark::stocktake
