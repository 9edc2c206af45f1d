// The checks that drafters and signers apply to an order before they sign it.
#pragma once

#include "daymark/order/lawful.h"
#include "daymark/order/order_file.h"

namespace daymark::order {

/// Runs check_lawful on a file that may lack signatures, for any log time from `now` until it
/// expires. It also runs check_charter on the charter in an amendment or transfer. Errors: those of
/// check_lawful, errc::order_bounds for a postdated order, and the rule and detail of the charter's
/// first finding.
[[nodiscard]] Outcome<Lawful> check_order(const OrderFile& file, const Charter& charter,
                                          UnixMillis now);

/// Checks the file as of its time of issue, and also requires its quorum. That does not show that
/// the order was logged. Errors: those of check_order, and errc::order_quorum.
[[nodiscard]] Outcome<Lawful> check_signed_order(const OrderFile& file, const Charter& charter);

}  // namespace daymark::order
