// `daymark pod serve`: the process around a register of pods.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/time.h"
#include "daymark/net/tls.h"

namespace daymark::cluster {

struct QuotaServerOptions {
  std::string folder;  ///< pod_register.h; made where it is missing
  std::string socket;  ///< for this machine: its user and root
  std::string address = "127.0.0.1";
  std::uint16_t port = 0;  ///< for other hosts; 0: none is served
  bool allow_public = false;
  net::TlsIdentity tls;             ///< empty: plain HTTP
  bool insecure_cleartext = false;  ///< whether it may be plain HTTP beyond loopback
};

/// What a server says once it is ready.
struct QuotaServerAddresses {
  std::string socket;
  std::string url;         ///< empty where it serves this machine alone
  std::string credential;  ///< the file to copy to other hosts
};

/// Serves until SIGINT or SIGTERM. The first start for other hosts makes their credential,
/// `folder`/hosts.credential; grants stand as those of an authority do (authority/grant_folder.h):
/// agents and operators may open pods, others read. Errors: those of PodRegister::open and of the
/// two servers; errc::net_cleartext where it would listen beyond loopback without TLS.
[[nodiscard]] Outcome<void> serve_pods(
    const QuotaServerOptions& options, Clock& clock,
    const std::function<void(const QuotaServerAddresses&)>& ready);

}  // namespace daymark::cluster
