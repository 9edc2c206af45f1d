// Asks witnesses and mirrors for the newest head of a log that they cosigned.
#pragma once

#include <string>

#include "daymark/net/http/http_client.h"

namespace daymark::authority {

/// At `<origin hash>/checkpoint` (C2SP tlog-witness), else where mirrors of release 810b736 serve
/// it. Nothing is verified. Errors: those of net::http_get and net::body_of.
[[nodiscard]] Outcome<std::string> fetch_peer_head(const std::string& peer_url,
                                                   const std::string& origin,
                                                   const net::HttpLimits& limits = {});

}  // namespace daymark::authority
