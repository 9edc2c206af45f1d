// Runs the cluster quota service on a Unix socket and, optionally, HTTP (`daymark service quota`).
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/time.h"
#include "daymark/net/tls.h"

namespace daymark::cluster {

struct QuotaServerOptions {
  std::string folder;  ///< The service's directory, which is created if necessary.
  std::string socket;  ///< For local clients. Only the service's user and root can connect.
  std::string address = "127.0.0.1";
  std::uint16_t port = 0;  ///< The port for other hosts, or 0 to serve this machine only.
  bool allow_public = false;
  net::TlsIdentity tls;             ///< If empty, the server uses plain HTTP.
  bool insecure_cleartext = false;  ///< Allows plain HTTP on addresses other than loopback.
};

/// Where the server is listening, reported once it is ready.
struct QuotaServerAddresses {
  std::string socket;
  std::string url;         ///< Empty if it serves this machine only.
  std::string credential;  ///< The credential file to copy to other hosts.
};

/// Serves until SIGINT or SIGTERM. The first start with a port creates the hosts' credential,
/// hosts.credential, in the service's directory. Credentials are stored in the same way as an
/// authority's. Agents and operators may open allocations, and other roles may read them. Errors:
/// those of QuotaService::open and of the two servers, errc::net_cleartext if it would listen on a
/// public address without TLS.
[[nodiscard]] Outcome<void> serve_pods(
    const QuotaServerOptions& options, Clock& clock,
    const std::function<void(const QuotaServerAddresses&)>& ready);

}  // namespace daymark::cluster
