// The fairness rules for a charter that need only arithmetic, so that a chip can check them too
// (PROTOCOL §1.2). The host's check.h has the full test of who could stop a chip, and how soon.
#pragma once

#include "daymark/order/charter.h"

namespace daymark::order {

/// The kinds of order with which a GPU could be stopped, limited or taken out of its fleet. A
/// denial needs the quorum of `suspend`.
inline constexpr std::array restricting_kinds{OrderKind::license, OrderKind::policy,
                                              OrderKind::firmware, OrderKind::suspend,
                                              OrderKind::transfer};

/// Whether the charter permits no restriction at all: it has no quorum for any of those kinds, and
/// silence stops no GPU. Such a charter is exempt from the test of PROTOCOL §1.2 (§14.8), so one
/// organisation may hold all its keys.
[[nodiscard]] bool is_metering_only(const Charter& charter);

/// Distinct operators of the charter's beacons.
[[nodiscard]] std::size_t operator_count(const Charter& charter);

/// Checks a charter of the second edition or later that takes effect at `from`. No outage may stop
/// a chip within the notice period (V-R+G, time_age+G and fence_age+G are at least N). One missed
/// renewal must not cost the licence (2R < V+G). There must be 3f+1 beacon operators with f >= 1,
/// and the sunset must be in the future. Trials and first-edition charters always pass. Errors:
/// errc::charter_stop_before_notice, errc::charter_round_missed, errc::charter_beacons,
/// errc::charter_sunset.
[[nodiscard]] Result<void> check_arithmetic(const Charter& charter, UnixMillis from);

}  // namespace daymark::order
