#include "daymark/net/resolver.h"

#include <array>
#include <memory>

#include <fmt/format.h>
#include <netdb.h>

#include "daymark/net/errors.h"
#include "daymark/net/url.h"

namespace daymark::net {

Outcome<Endpoint> resolve_endpoint(const std::string& host_and_port) {
  if (const Result<Endpoint> numeric = parse_endpoint(host_and_port)) return *numeric;
  const Result<Url> url = parse_url("http://" + host_and_port);
  const bool is_name = url && url->host.find_first_not_of("0123456789.") != std::string::npos &&
                       !url->host.contains(':');
  if (!is_name || !host_and_port.contains(':') || host_and_port.contains('/'))
    return refuse(errc::net_address_malformed, host_and_port);
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_DGRAM;
  addrinfo* found = nullptr;
  if (const int error = ::getaddrinfo(url->host.c_str(), nullptr, &wanted, &found); error != 0) {
    return refuse(errc::net_unreachable, host_and_port,
                  fmt::format("the host name cannot be resolved: {}", ::gai_strerror(error)));
  }
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owned(found, ::freeaddrinfo);
  const addrinfo* chosen = found;
  while (chosen != nullptr && chosen->ai_family != AF_INET)
    chosen = chosen->ai_next;
  const bool is_ipv6 = chosen == nullptr;
  if (is_ipv6) chosen = found;
  std::array<char, NI_MAXHOST> text{};
  ::getnameinfo(chosen->ai_addr, chosen->ai_addrlen, text.data(), text.size(), nullptr, 0,
                NI_NUMERICHOST);
  return about(parse_endpoint(is_ipv6 ? fmt::format("[{}]:{}", text.data(), url->port)
                                      : fmt::format("{}:{}", text.data(), url->port)),
               host_and_port);
}

}  // namespace daymark::net
