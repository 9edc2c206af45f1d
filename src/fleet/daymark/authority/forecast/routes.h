// The routes that answer with a forecast.
#pragma once

#include "daymark/authority/routes/routes.h"
#include "daymark/authority/routes/views.h"

namespace daymark::authority::forecast {

[[nodiscard]] Outcome<net::HttpResponse> post_consequences(Authority& authority,
                                                           const RouteCall& call);

/// The caller must have checked that the credential may read this chip.
[[nodiscard]] Outcome<net::HttpResponse> future_response(Authority& authority, const ChipId& chip);

/// Refuses a new order that could never take effect (PROTOCOL §14.7). An order that is wrong in
/// another way passes, so that OrderDesk::submit can name its fault.
[[nodiscard]] Outcome<void> check_submitted(Authority& authority, ByteView order_file);

/// Adds when a suspension really ends, or which suspension a confirmation confirms.
[[nodiscard]] Outcome<void> add_outcome(Authority& authority, OrderFacts& facts);

}  // namespace daymark::authority::forecast
