#include "daymark/net/http/proxy.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdlib>
#include <cstring>
#include <memory>
#include <ranges>

#include <arpa/inet.h>
#include <fmt/format.h>
#include <netdb.h>
#include <sys/socket.h>

#include "daymark/base/encode.h"
#include "daymark/net/descriptor.h"
#include "daymark/net/errors.h"

namespace daymark::net {

namespace {

/// An IPv6 address, or an IPv4 address mapped into ::ffff:0:0/96.
using IpBytes = std::array<unsigned char, 16>;

std::optional<IpBytes> parse_ip(const std::string& text) {
  IpBytes out{};
  const std::string mapped = text.contains(':') ? text : "::ffff:" + text;
  return ::inet_pton(AF_INET6, mapped.c_str(), out.data()) == 1 ? std::optional(out) : std::nullopt;
}

std::optional<unsigned> whole_number(std::string_view digits, int base = 10) {
  unsigned out = 0;
  const auto [stop, error] =
      std::from_chars(digits.data(), digits.data() + digits.size(), out, base);
  return error == std::errc() && stop == digits.data() + digits.size() ? std::optional(out)
                                                                       : std::nullopt;
}

std::string in_lower_case(std::string_view text) {
  std::string out(text);
  for (char& c : out) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
  }
  return out;
}

/// Whether `host` is a numeric address in `range`, such as "10.0.0.0/8".
bool is_in_range(const std::string& host, const std::string& range) {
  const std::size_t slash = range.find('/');
  const auto address = parse_ip(host);
  const auto network = parse_ip(range.substr(0, slash));
  const auto length = whole_number(std::string_view(range).substr(slash + 1));
  const unsigned skipped = range.contains(':') ? 0 : 96;
  if (!address || !network || !length || *length > 128 - skipped) return false;
  return std::ranges::all_of(std::views::iota(0U, skipped + *length), [&](unsigned bit) {
    return (((*address)[bit / 8] ^ (*network)[bit / 8]) & (0x80 >> (bit % 8))) == 0;
  });
}

std::string_view without_final_dot(std::string_view name) {
  return name.substr(0, name.size() - (name.ends_with('.') ? 1 : 0));
}

/// Whether the host is `domain` or below it. A leading "." or "*." makes no difference.
bool is_in_domain(const std::string& host, std::string_view domain) {
  if (domain.starts_with("*.")) domain.remove_prefix(1);
  if (domain.starts_with('.')) domain.remove_prefix(1);
  const std::string suffix = fmt::format(".{}", without_final_dot(domain));
  return suffix.size() > 1 &&
         in_lower_case(fmt::format(".{}", without_final_dot(host))).ends_with(suffix);
}

/// `entry` is one element of NO_PROXY, in lower case.
bool matches_entry(const Url& url, std::string entry) {
  if (entry == "*") return true;
  if (entry.contains('/')) return is_in_range(url.host, entry);
  if (entry.contains("]:") || std::ranges::count(entry, ':') == 1) {
    const std::size_t colon = entry.rfind(':');
    if (whole_number(std::string_view(entry).substr(colon + 1)) != url.port) return false;
    entry.resize(colon);
  }
  if (entry.starts_with('[') && entry.ends_with(']')) entry = entry.substr(1, entry.size() - 2);
  if (const auto address = parse_ip(url.host)) return address == parse_ip(entry);
  return is_in_domain(url.host, entry);
}

bool is_exempt(const Url& url, std::string list) {
  std::ranges::replace_if(list, [](char c) { return c == ' ' || c == '\t' || c == '\n'; }, ',');
  return std::ranges::any_of(std::views::split(list, ','), [&](const auto& entry) {
    return matches_entry(url, in_lower_case(std::string_view(entry)));
  });
}

bool is_always_local(const Url& url) {
  return is_in_domain(url.host, "localhost") || is_in_range(url.host, "127.0.0.0/8") ||
         is_in_range(url.host, "0.0.0.0/32") || is_in_range(url.host, "::/127");
}

std::optional<std::string> percent_decoded(std::string_view text) {
  std::string out;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] != '%') {
      out += text[at];
      continue;
    }
    const auto byte = whole_number(text.substr(at + 1, 2), 16);
    if (!byte || text.size() - at < 3) return std::nullopt;
    out += static_cast<char>(*byte);
    at += 2;
  }
  return out;
}

/// Parses [http://][USER[:PASSWORD]@]HOST[:PORT][/].
Outcome<Proxy> parse_proxy(std::string_view text, const char* variable) {
  constexpr std::string_view scheme = "http://";
  if (in_lower_case(text).starts_with(scheme)) {
    text.remove_prefix(scheme.size());
  } else if (text.contains("://")) {
    return refuse(errc::net_proxy_malformed, variable, "only http:// proxies are supported");
  }
  Proxy out;
  if (const std::size_t at = text.rfind('@'); at != std::string_view::npos) {
    const std::string_view user = text.substr(0, at);
    const auto login = percent_decoded(fmt::format("{}{}", user, user.contains(':') ? "" : ":"));
    if (!login) return refuse(errc::net_proxy_malformed, variable, "write % in a password as %25");
    out.authorization = "Basic " + to_base64(bytes_of(*login));
    text.remove_prefix(at + 1);
  }
  auto address = parse_url(fmt::format("{}{}", scheme, text));
  if (!address || address->target != "/") return refuse(errc::net_proxy_malformed, variable);
  out.address = *std::move(address);
  out.name = fmt::format("proxy {} from {}", host_and_port(out.address), variable);
  return out;
}

/// An address is local if the kernel would use it as the source of a packet to it. Connecting a UDP
/// socket sends nothing, and unlike getifaddrs it works in services that may not use netlink.
bool is_address_of_this_machine(const std::string& host) {
  addrinfo wanted{};
  wanted.ai_flags = AI_NUMERICHOST;
  wanted.ai_socktype = SOCK_DGRAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), nullptr, &wanted, &found) != 0) return false;
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owned(found, ::freeaddrinfo);
  const Descriptor probe(::socket(found->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0));
  // Without bind, IPv4 would prefer the primary address of the interface.
  if (found->ai_family == AF_INET && ::bind(probe.get(), found->ai_addr, found->ai_addrlen) != 0)
    return false;
  if (::connect(probe.get(), found->ai_addr, found->ai_addrlen) != 0) return false;
  if (found->ai_family == AF_INET) return true;
  sockaddr_in6 source{};
  socklen_t size = sizeof source;
  const auto address = parse_ip(host);
  return address && ::getsockname(probe.get(), reinterpret_cast<sockaddr*>(&source), &size) == 0 &&
         std::memcmp(&source.sin6_addr, address->data(), address->size()) == 0;
}

}  // namespace

ProxyContext system_proxy_context() {
  const auto variable = [](const char* name) {
    const char* const value = ::secure_getenv(name);
    return std::string(value == nullptr ? "" : value);
  };
  return {variable, is_address_of_this_machine};
}

Outcome<std::optional<Proxy>> choose_proxy(const Url& url, const ProxyContext& context) {
  const auto name_in_use = [&](const char* upper, const char* lower) {
    return context.variable(upper).empty() ? lower : upper;
  };
  const char* const name =
      url.tls ? name_in_use("HTTPS_PROXY", "https_proxy") : name_in_use("HTTP_PROXY", "http_proxy");
  const std::string value = context.variable(name);
  if (value.empty() || is_always_local(url) ||
      is_exempt(url, context.variable(name_in_use("NO_PROXY", "no_proxy"))) ||
      context.is_own_address(url.host)) {
    return std::nullopt;
  }
  DAYMARK_TRY(Proxy proxy, parse_proxy(value, name));
  return proxy;
}

std::string host_and_port(const Url& url) {
  const bool ipv6 = url.host.contains(':');
  return fmt::format("{}{}{}:{}", ipv6 ? "[" : "", url.host, ipv6 ? "]" : "", url.port);
}

std::string tunnel_request(const Proxy& proxy, const Url& url) {
  std::string out = fmt::format("CONNECT {0} HTTP/1.1\r\nHost: {0}\r\nUser-Agent: daymark\r\n",
                                host_and_port(url));
  if (!proxy.authorization.empty()) out += "Proxy-Authorization: " + proxy.authorization + "\r\n";
  return out + "\r\n";
}

Outcome<void> check_tunnel_response(std::string_view head, const Proxy& proxy,
                                    const std::string& subject) {
  const bool is_http = head.size() > 12 && head.starts_with("HTTP/1.") && head[8] == ' ' &&
                       (head[12] == ' ' || head[12] == '\r');
  const auto status = is_http ? whole_number(head.substr(9, 3)) : std::nullopt;
  if (status && *status / 100 != 2) return proxy_failure(*status, proxy, subject);
  // In TLS the client speaks first, so nothing may follow the header.
  if (status && head.find("\r\n\r\n") == head.size() - 4) return {};
  return refuse(errc::net_proxy_unreachable, subject,
                proxy.name + " sent an invalid response to CONNECT");
}

std::unexpected<Failure> proxy_failure(unsigned status, const Proxy& proxy,
                                       const std::string& subject) {
  // The proxy's own text is left out, because it can repeat the credentials.
  const std::string detail = fmt::format("{} returned status {}", proxy.name, status);
  // Tinyproxy returns 401 for a wrong password.
  if (status == 407 || status == 401) return refuse(errc::net_proxy_login, subject, detail);
  return refuse(status >= 500 ? errc::net_unreachable : errc::net_proxy_refused, subject, detail);
}

bool is_proxy_error(Errc code) {
  return code == errc::net_proxy_malformed || code == errc::net_proxy_unreachable ||
         code == errc::net_proxy_login || code == errc::net_proxy_refused;
}

}  // namespace daymark::net
