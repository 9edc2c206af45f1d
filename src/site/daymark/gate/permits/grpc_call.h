// A gRPC client for the calls that have one request and one response, over a Unix socket.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::permits {

/// Calls `method`, such as "/v1.PodResourcesLister/List", with an empty request, and returns the
/// encoded response of at most 16 MiB. Errors: errc::permits_kubelet, with the cause as its detail.
[[nodiscard]] Outcome<std::string> call_grpc(const std::string& socket, const std::string& method,
                                             Millis timeout);

}  // namespace daymark::permits
