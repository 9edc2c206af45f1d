// The webhook's routes: what is asked over HTTP, and what comes back.
#pragma once

#include "daymark/gate/kubernetes/admission_review.h"
#include "daymark/net/http_server.h"

namespace daymark::kubernetes {

/// Most bytes of a request; the API server takes no larger objects (apiserver, MaxRequestBodyBytes,
/// Kubernetes 1.34).
inline constexpr std::size_t review_size_max = 3UL << 20;

/// POST /admit answers reviews, GET /healthz says that the server lives. What is no review is
/// answered 400 as a Status of Kubernetes, which the API server shows: then the cluster's
/// failurePolicy decides. Refusals and warnings are logged, but for dry runs. Safe from several
/// threads if the rules are.
[[nodiscard]] net::HttpHandler webhook_handler(ReviewRules rules);

}  // namespace daymark::kubernetes
