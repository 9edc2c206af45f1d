#include "daymark/inventory/stocktake/answer_timing.h"

#include <algorithm>
#include <cmath>

#include "daymark/base/hex.h"

namespace daymark::stocktake {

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
