// The HTTP routes of the Kubernetes admission webhook (`daymark gate webhook`).
#pragma once

#include "daymark/gate/kubernetes/admission_review.h"
#include "daymark/net/http/http_server.h"

namespace daymark::kubernetes {

/// The largest request body in bytes. The API server does not accept larger objects either
/// (MaxRequestBodyBytes in apiserver, Kubernetes 1.34).
inline constexpr std::size_t review_size_max = 3UL << 20;

/// Serves admission reviews at POST /admit, readiness at GET /readyz, and liveness at GET /healthz,
/// which depends on no other service. A malformed review gets a 400 response with a Kubernetes
/// Status, which the API server displays, and the cluster's failurePolicy then decides. Refusals
/// and warnings are logged, except for dry runs. Thread-safe if the rules are.
[[nodiscard]] net::HttpHandler webhook_handler(ReviewRules rules);

}  // namespace daymark::kubernetes
