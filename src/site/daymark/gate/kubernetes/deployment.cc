#include "daymark/gate/kubernetes/deployment.h"

#include <atomic>
#include <chrono>
#include <memory>

#include <fmt/format.h>

#include "daymark/base/base64.h"
#include "daymark/base/encode.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/gate/admission_errors.h"
#include "daymark/gate/kubernetes/webhook.h"
#include "daymark/net/certificates.h"
#include "daymark/net/endpoint.h"
#include "daymark/net/errors.h"

namespace daymark::kubernetes {

Outcome<ApiAccess> with_in_cluster_defaults(ApiAccess access, const Environment& environment) {
  if (!access.url.empty()) return access;
  const char* const host = environment("KUBERNETES_SERVICE_HOST");
  const char* const port = environment("KUBERNETES_SERVICE_PORT");
  if (host == nullptr || port == nullptr) {
    return refuse(errc::admission_cluster, "KUBERNETES_SERVICE_HOST",
                  "outside a Kubernetes pod, specify --api-server, --token-file and --api-ca");
  }
  const bool ipv6 = std::string_view(host).contains(':');
  access.url = fmt::format("https://{}{}{}:{}", ipv6 ? "[" : "", host, ipv6 ? "]" : "", port);
  const std::string account = service_account_folder;
  if (access.token_file.empty()) access.token_file = account + "/token";
  if (access.ca_file.empty()) access.ca_file = account + "/ca.crt";
  return access;
}

std::function<Outcome<std::string>(const std::string& path)> object_fetcher(ApiAccess access) {
  using SteadyClock = std::chrono::steady_clock;
  access.patience = seconds(1);  // The API server waits five seconds for our review.
  return [client = cluster_calls(access, {}),
          paused_until = std::make_shared<std::atomic<SteadyClock::time_point>>()](
             const std::string& path) -> Outcome<std::string> {
    if (SteadyClock::now() < paused_until->load()) return refuse(errc::net_timeout, path);
    ApiClient::Answer answer = client.get(path);
    if (!answer && answer.error().error.code == errc::net_timeout)
      paused_until->store(SteadyClock::now() + std::chrono::seconds(5));
    return object_in(std::move(answer), path);
  };
}

Outcome<WebhookCertificate> create_webhook_certificate(const std::string& directory,
                                                       const std::string& dns_name,
                                                       UnixMillis now) {
  WebhookCertificate out;
  out.files.certificate_file = directory + "/tls.crt";
  out.files.key_file = directory + "/tls.key";
  if (path_exists(out.files.certificate_file)) {
    return refuse(errc::file_exists, out.files.certificate_file);
  }
  // The webhook may change neither its Secret nor the caBundle, so it could not renew this.
  constexpr Millis life = days(36'500);
  DAYMARK_TRY(const std::string key, net::make_tls_key());
  const Outcome<std::string> certificate = net::certify_key(key, {&dns_name, 1}, now, now + life);
  if (!certificate) return refuse(errc::net_tls_identity, dns_name);
  DAYMARK_CHECK(make_folder(directory));
  DAYMARK_CHECK(write_new_file(out.files.key_file, bytes_of(key), FileMode::secret));
  DAYMARK_CHECK(write_new_file(out.files.certificate_file, bytes_of(*certificate)));
  out.ca_bundle = to_base64(bytes_of(*certificate));
  return out;
}

Outcome<net::HttpServerOptions> webhook_server_options(const std::string& listen,
                                                       const net::TlsIdentity& tls) {
  DAYMARK_TRY(const net::Endpoint endpoint, about(net::parse_endpoint(listen), "--listen"));
  net::HttpServerOptions out;
  out.address = listen.substr(0, listen.rfind(':'));
  if (endpoint.ipv6) out.address = out.address.substr(1, out.address.size() - 2);
  out.port = endpoint.port;
  out.allow_public = true;  // The user chose the address explicitly.
  out.tls = tls;
  out.body_max = review_size_max;
  out.threads = 4;
  // The API server keeps idle connections for 90 s (util/net/http.go in apimachinery). If we closed
  // them first, a review could be lost.
  out.request_timeout = seconds(100);
  out.connections_max = 2048;
  return out;
}

}  // namespace daymark::kubernetes
