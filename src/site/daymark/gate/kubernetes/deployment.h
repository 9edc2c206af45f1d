// What the webhook and the Kueue controller need in order to run in a Kubernetes cluster: access to
// the API server, a TLS certificate and server settings.
#pragma once

#include <functional>
#include <string>

#include "daymark/gate/kubernetes/api_client.h"
#include "daymark/net/http/http_server.h"

namespace daymark::kubernetes {

/// Returns the value of an environment variable, or null.
using Environment = std::function<const char*(const char* name)>;

/// If `access` has no URL, completes it with the address and the service account that Kubernetes
/// gives every pod. Errors: errc::admission_cluster if this process is not in a pod.
[[nodiscard]] Outcome<ApiAccess> with_in_cluster_defaults(ApiAccess access,
                                                          const Environment& environment);

/// The function for ReviewRules::fetch. After a timeout it fails at once for five seconds, so that
/// a slow API server can't occupy all of the webhook's threads. Errors: those of object_in.
[[nodiscard]] std::function<Outcome<std::string>(const std::string& path)> object_fetcher(
    ApiAccess access);

struct WebhookCertificate {
  net::TlsIdentity files;
  std::string ca_bundle;  ///< The value for `caBundle` in the webhook's configuration.
};

/// Creates a self-signed tls.crt and tls.key in `directory`. Errors: errc::file_exists, in which
/// case neither file is created; errc::file_not_written; errc::net_tls_identity.
[[nodiscard]] Outcome<WebhookCertificate> create_webhook_certificate(const std::string& directory,
                                                                     const std::string& dns_name,
                                                                     UnixMillis now);

/// `listen` has the form HOST:PORT. Errors: those of net::parse_endpoint.
[[nodiscard]] Outcome<net::HttpServerOptions> webhook_server_options(const std::string& listen,
                                                                     const net::TlsIdentity& tls);

}  // namespace daymark::kubernetes
