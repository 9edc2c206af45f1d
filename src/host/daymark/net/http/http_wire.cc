#include <algorithm>
#include <ctime>

#include <boost/asio/ip/address_v4.hpp>
#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/net/http/http_wire_internal.h"

namespace daymark::net::internal {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using ErrorCode = boost::system::error_code;

namespace {

/// "Thu, 24 Dec 2026 03:25:23 GMT" (RFC 9110 §5.6.7).
std::string date_now() {
  const std::time_t now = std::time(nullptr);
  std::tm parts{};
  ::gmtime_r(&now, &parts);
  const auto name = [](std::string_view names, int index) {
    return names.substr(3 * static_cast<std::size_t>(index), 3);
  };
  return fmt::format("{}, {:02} {} {} {:02}:{:02}:{:02} GMT",
                     name("SunMonTueWedThuFriSat", parts.tm_wday), parts.tm_mday,
                     name("JanFebMarAprMayJunJulAugSepOctNovDec", parts.tm_mon),
                     parts.tm_year + 1900, parts.tm_hour, parts.tm_min, parts.tm_sec);
}

/// Path and query. A request may name the whole URL, as through a proxy (RFC 9112 §3.2.2).
std::string_view target_of(const http::request<http::string_body>& request) {
  constexpr std::string_view scheme = "http://";
  const std::string_view target(request.target().data(), request.target().size());
  if (!target.starts_with(scheme)) return target;
  const std::size_t path = target.find('/', scheme.size());
  return path == std::string_view::npos ? "/" : target.substr(path);
}

bool is_printable(std::string_view text) {
  return std::ranges::none_of(text, [](char c) { return c == '\r' || c == '\n' || c == '\0'; });
}

}  // namespace

HttpRequest plain_request(http::request<http::string_body> from, std::string peer) {
  HttpRequest request;
  request.method = from.method() == http::verb::head ? "GET" : std::string(from.method_string());
  const std::string_view target = target_of(from);
  const std::size_t query = std::min(target.find('?'), target.size());
  request.path = target.substr(0, query);
  request.query = target.substr(std::min(query + 1, target.size()));
  for (const auto& header : from) {
    request.headers.push_back({std::string(header.name_string()), std::string(header.value())});
  }
  request.body = std::move(from.body());
  request.peer = std::move(peer);
  return request;
}

HttpResponse refusal_of(ErrorCode error, const HttpServerOptions& limits) {
  const auto too_large = [](unsigned status, std::string_view part, std::size_t limit) {
    return text_response(status,
                         fmt::format("The {} is too large. The limit is {} bytes.", part, limit));
  };
  if (error == http::error::body_limit) return too_large(413, "body", limits.body_max);
  if (error == http::error::header_limit) return too_large(431, "header", limits.header_max);
  return text_response(400, "The request is not valid HTTP.");
}

bool is_local_host(std::string_view host) {
  if (host.empty() || host.starts_with('[')) return true;
  const std::string name = ascii_lower(host.substr(0, host.find(':')));
  ErrorCode error;
  (void)asio::ip::make_address_v4(name, error);
  return !error || name == "localhost" || name.ends_with(".localhost");
}

std::string print_head(const HttpResponse& response, bool keeps_alive) {
  const auto reason = http::obsolete_reason(http::int_to_status(response.status));
  std::string out = fmt::format("HTTP/1.1 {} {}\r\n", response.status,
                                std::string_view(reason.data(), reason.size()));
  const auto add = [&out](std::string_view name, std::string_view value) {
    if (is_printable(name) && is_printable(value))
      out.append(name).append(": ").append(value).append("\r\n");
  };
  add("Content-Type", response.content_type);
  add("Date", date_now());
  for (const HttpHeader& header : response.headers) {
    // A forwarded response still has the framing of its first connection.
    const http::field field = http::string_to_field(header.name);
    const bool frames = field == http::field::content_length || field == http::field::connection ||
                        field == http::field::transfer_encoding;
    if (!frames) add(header.name, header.value);
  }
  if (!keeps_alive) add("Connection", "close");
  add("Content-Length", std::to_string(response.body.size()));
  return out + "\r\n";
}

}  // namespace daymark::net::internal
