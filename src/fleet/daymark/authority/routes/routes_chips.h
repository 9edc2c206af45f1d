// The routes for GPU names, denials and retired hosts, for the table in routes.cc.
#pragma once

#include "daymark/authority/protocol/chip_details.h"
#include "daymark/authority/routes/routes.h"

namespace daymark::authority::chips {

[[nodiscard]] Outcome<ChipDetails> details_of(Authority& authority, const ChipId& chip);

[[nodiscard]] Outcome<net::HttpResponse> get_names(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_names(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_denials(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_denial(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_denial(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_restoration(Authority& authority,
                                                          const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_retirement(Authority& authority,
                                                         const RouteCall& call);

}  // namespace daymark::authority::chips
