// The routes for collected usage and its statements (docs/spec/statements.md).
#pragma once

#include "daymark/authority/routes/routes.h"
#include "daymark/usage/billing/ledger_head.h"

namespace daymark::authority::metering {

[[nodiscard]] Outcome<net::HttpResponse> get_memberships(Authority& authority,
                                                         const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_collection(Authority& authority,
                                                        const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_collection(Authority& authority,
                                                         const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_charters(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_summaries(Authority& authority,
                                                        const RouteCall& call);
/// The sums of the summaries by hour, for charts.
[[nodiscard]] Outcome<net::HttpResponse> get_hours(Authority& authority, const RouteCall& call);
/// The usage key, encrypted to a secret that only the latest link to the console has.
[[nodiscard]] Outcome<net::HttpResponse> get_wrapped_key(Authority& authority,
                                                         const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_wrapped_key(Authority& authority,
                                                          const RouteCall& call);
/// Computing a head takes seconds in a large fleet, so it is apart from logging it, which blocks
/// orders.
[[nodiscard]] Outcome<net::HttpResponse> post_head(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_commitment(Authority& authority,
                                                         const RouteCall& call);

}  // namespace daymark::authority::metering
