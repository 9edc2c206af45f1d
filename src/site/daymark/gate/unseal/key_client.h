// The host's side of `POST /release` (key_server.h).
#pragma once

#include <string>
#include <vector>

#include "daymark/net/http/http_client.h"

namespace daymark::unseal {

/// Sends a request to the owner's server and returns the grant. Errors: those of net::http_post, or
/// the owner's refusal, with the policy clause as its subject.
[[nodiscard]] Outcome<std::vector<Byte>> fetch_grant(ByteView request, const std::string& owner_url,
                                                     const net::HttpAccess& access);

}  // namespace daymark::unseal
