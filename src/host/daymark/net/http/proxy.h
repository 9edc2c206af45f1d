// Chooses the HTTP proxy for a request from HTTPS_PROXY, HTTP_PROXY and NO_PROXY, and interprets
// the proxy's responses. docs/reference/network.md has the rules.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/net/url.h"

namespace daymark::net {

/// The size limit of the proxy's response to CONNECT.
inline constexpr std::size_t proxy_head_max = 16'384;

struct Proxy {
  Url address;
  std::string authorization;  ///< The Proxy-Authorization header, or empty. It is a secret.
  std::string name;           ///< For messages, such as "proxy squid:3128 from HTTPS_PROXY".
};

/// What the choice of a proxy depends on.
struct ProxyContext {
  /// Returns an environment variable, or an empty string if it is not set.
  std::function<std::string(const char* name)> variable;
  /// Whether a host is a numeric address of this machine.
  std::function<bool(const std::string& host)> is_own_address;
};

/// This process's environment and this machine's addresses.
[[nodiscard]] ProxyContext system_proxy_context();

/// Returns the proxy for `url`, or none for a direct connection. Errors: errc::net_proxy_malformed,
/// which names the variable but not its value, because the value can contain a password.
[[nodiscard]] Outcome<std::optional<Proxy>> choose_proxy(const Url& url,
                                                         const ProxyContext& context);

/// Returns "host:port", with brackets around an IPv6 address.
[[nodiscard]] std::string host_and_port(const Url& url);

/// The request that asks the proxy for a tunnel to `url`.
[[nodiscard]] std::string tunnel_request(const Proxy& proxy, const Url& url);

/// Checks everything that the proxy has sent in response. `subject` is the URL for errors.
/// Errors: errc::net_proxy_unreachable if it is not an HTTP response, and those of proxy_failure.
[[nodiscard]] Outcome<void> check_tunnel_response(std::string_view head, const Proxy& proxy,
                                                  const std::string& subject);

/// The error for a status from the proxy: errc::net_proxy_login for 401 and 407,
/// errc::net_unreachable for 5xx, and otherwise errc::net_proxy_refused.
[[nodiscard]] std::unexpected<Failure> proxy_failure(unsigned status, const Proxy& proxy,
                                                     const std::string& subject);

/// True for the errors after which the request has not reached the server because of the proxy.
[[nodiscard]] bool is_proxy_error(Errc code);

}  // namespace daymark::net
