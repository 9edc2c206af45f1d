// What of a charter's fairness is arithmetic (PROTOCOL §1.2): a chip can judge it, too.
//
// The whole test, who could stop a chip and after how long, is check.h on the host.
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

/// A second-edition charter that is no trial, and binds at `from`: no silence stops a chip before
/// the notice (V-R+G, time_age+G and fence_age+G are at least N), one missed round costs no licence
/// (2R < V+G), one operator of beacons may be silent while f >= 1 lie (3f+1), and the sunset lies
/// ahead. Others pass. Errors: errc::charter_stop_before_notice, errc::charter_round_missed,
/// errc::charter_beacons, errc::charter_sunset.
[[nodiscard]] Result<void> check_arithmetic(const Charter& charter, UnixMillis from);

}  // namespace daymark::order
