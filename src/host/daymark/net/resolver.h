// Looks up the address of a host name.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/net/endpoint.h"

namespace daymark::net {

/// Like parse_endpoint, but HOST may also be a name. It prefers IPv4, because a server that listens
/// on 0.0.0.0 cannot be reached at the name's IPv6 address. The call blocks while the system looks
/// the name up. Errors: errc::net_address_malformed, errc::net_unreachable for an unknown name.
[[nodiscard]] Outcome<Endpoint> resolve_endpoint(const std::string& host_and_port);

}  // namespace daymark::net
