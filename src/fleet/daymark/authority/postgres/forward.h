// Passes a request on to the leader, under the caller's own credential.
#pragma once

#include "daymark/authority/postgres/lease.h"
#include "daymark/net/http/http.h"

namespace daymark::authority::postgres {

/// Whether another replica passed it on; such a request goes no further.
[[nodiscard]] bool is_forwarded(const net::HttpRequest& request);

/// The leader's answer, whatever its status. Every request that a leader serves may be sent twice.
/// Errors: errc::authority_not_leader where it doesn't answer, or leads no more.
[[nodiscard]] Outcome<net::HttpResponse> ask_leader(const ReplicaAddress& leader,
                                                    const net::HttpRequest& request,
                                                    bool insecure_cleartext);

}  // namespace daymark::authority::postgres
