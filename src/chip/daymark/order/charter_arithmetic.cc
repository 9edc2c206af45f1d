#include "daymark/order/charter_arithmetic.h"

#include <algorithm>

#include "daymark/order/errors.h"

namespace daymark::order {

std::size_t operator_count(const Charter& charter) {
  std::size_t out = 0;
  const auto beacons = charter.beacon_list();
  for (std::size_t i = 0; i < beacons.size(); ++i) {
    const auto same = [&](const BeaconEntry& earlier) {
      return earlier.operator_name == beacons[i].operator_name;
    };
    if (std::ranges::none_of(beacons.first(i), same)) ++out;
  }
  return out;
}

bool is_metering_only(const Charter& charter) {
  const auto is_allowed = [&](OrderKind kind) {
    return !charter.quorums[static_cast<std::size_t>(kind)].empty();
  };
  return charter.silence.action == OnSilence::observe &&
         std::ranges::none_of(restricting_kinds, is_allowed);
}

Result<void> check_arithmetic(const Charter& charter, UnixMillis from) {
  if (charter.edition == Edition::first || charter.trial) return ok();
  const Bounds& b = charter.bounds;
  const bool ahead = charter.silence.sunset > from + b.notice;
  if (is_metering_only(charter)) return ahead ? ok() : fail(errc::charter_sunset, field::silence);
  const Millis shortest =
      std::min({b.licence_longest - b.renewal, b.time_age, b.fence_age}) + b.grace;
  if (shortest < b.notice) return fail(errc::charter_stop_before_notice, field::bounds);
  if (b.renewal + b.renewal >= b.licence_longest + b.grace) {
    return fail(errc::charter_round_missed, field::renewal);
  }
  const bool borne =
      charter.faults >= 1 && operator_count(charter) >= 3 * std::size_t{charter.faults} + 1;
  if (!borne) return fail(errc::charter_beacons, field::beacons);
  return ahead ? ok() : fail(errc::charter_sunset, field::silence);
}

}  // namespace daymark::order
