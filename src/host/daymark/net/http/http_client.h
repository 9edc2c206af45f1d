// HTTP/1.1 requests, one connection each, bounded in time and size; over TLS 1.3 where the URL says
// https. Requests honour HTTPS_PROXY, HTTP_PROXY and NO_PROXY, and can fail with errc::net_proxy_*.
#pragma once

#include <cstddef>
#include <functional>
#include <stop_token>
#include <string>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/net/http/http.h"
#include "daymark/net/tls.h"

namespace daymark::net {

struct HttpLimits {
  Millis connect_timeout = seconds(5);
  Millis answer_timeout = seconds(30);  ///< from the connection to the end of the answer
  std::size_t answer_max = 8UL << 20;   ///< bytes of the body
};

/// How a client shows who it is, and by what it knows the server.
struct HttpAccess {
  std::string bearer;               ///< a credential for "Authorization: Bearer", or empty
  TlsTrust trust = {};              ///< for https
  bool insecure_cleartext = false;  ///< whether the credential may leave this machine without TLS
  std::string_view scheme = "Bearer";  ///< RIPE Atlas wants "Key" before the credential
};

/// What a POST carries.
struct HttpContent {
  std::string_view body;
  std::string_view content_type = "application/octet-stream";
};

/// Both answer whatever status the server gave; redirects are not followed. Block the caller; safe
/// from several threads. A host name is resolved by the system, whose own timeout applies on top.
/// Errors (subject: the URL): those of parse_url, errc::net_unreachable, errc::net_timeout,
/// errc::net_closed, errc::net_http_malformed, errc::net_answer_too_large.
[[nodiscard]] Outcome<HttpResponse> http_get(const std::string& url, const HttpLimits& limits = {});
[[nodiscard]] Outcome<HttpResponse> http_post(const std::string& url, const HttpContent& content,
                                              const HttpLimits& limits = {});
/// The same with a credential, which is sent after the server is known. None of the errors repeats
/// it. Further errors: errc::net_tls_*, errc::net_cleartext.
[[nodiscard]] Outcome<HttpResponse> http_get(const std::string& url, const HttpAccess& access,
                                             const HttpLimits& limits);
[[nodiscard]] Outcome<HttpResponse> http_post(const std::string& url, const HttpContent& content,
                                              const HttpAccess& access, const HttpLimits& limits);

/// The same by any method, such as "PATCH".
[[nodiscard]] Outcome<HttpResponse> http_send(std::string_view method, const std::string& url,
                                              const HttpContent& content, const HttpAccess& access,
                                              const HttpLimits& limits);

/// Who listens to an answer that goes on.
struct HttpListener {
  std::function<bool(std::string_view)> take;  ///< each piece as it comes; false: enough
  std::stop_token stop = {};                   ///< ends it from another thread
};

/// A GET whose answer comes bit by bit, for as long as the server likes: `answer_timeout` bounds
/// its silence, not its length. The body goes to the listener where the status is 200, else into
/// the response. Ended by the listener is no error, by `stop` is errc::net_closed.
[[nodiscard]] Outcome<HttpResponse> http_listen(const std::string& url, const HttpAccess& access,
                                                const HttpLimits& limits,
                                                const HttpListener& listener);

/// The body of an answer of status 200. Errors: errc::net_status with the status and the first line
/// of the body as detail.
[[nodiscard]] Outcome<std::string> body_of(HttpResponse response, const std::string& url);

}  // namespace daymark::net
