// The retry policy of all HTTP clients: which failures are temporary, and how long to wait.
#pragma once

#include <functional>
#include <optional>
#include <string_view>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/net/http/http.h"

namespace daymark::net {

/// The wait that the response asks for in Retry-After (RFC 9110 §10.2.3), at most an hour.
[[nodiscard]] std::optional<Millis> retry_after(const HttpResponse& response, UnixMillis now);
/// The same for the value of the header.
[[nodiscard]] std::optional<Millis> parse_retry_after(std::string_view value, UnixMillis now);

/// Whether a proxy reports that the server behind it did not respond.
[[nodiscard]] constexpr bool is_gateway_error(unsigned status) {
  return status == 502 || status == 504;
}

/// Any request may be repeated after status 429, or 503 with Retry-After, because the server has
/// not carried it out. Other requests than POST may also be repeated after any 502, 503 or 504, and
/// after a lost connection.
[[nodiscard]] bool is_worth_repeating(std::string_view method, const Outcome<HttpResponse>& result);

/// The pause after this many failures in a row. It doubles from one second up to `longest`.
[[nodiscard]] Millis backoff(unsigned failures, Millis longest);

/// The defaults suit a command that somebody waits for.
struct RetryLimits {
  unsigned attempts = 3;
  Millis longest_pause = seconds(2);  ///< A server that asks for a longer one is not tried again.
  /// Waits, and returns false to give up. The default sleeps.
  std::function<bool(Millis)> pause = {};
};

/// Calls `send` until its result is not worth repeating or a limit is reached, and returns the last
/// result. Errors: also errc::interrupted if `pause` gives up.
[[nodiscard]] Outcome<HttpResponse> send_with_retries(
    std::string_view method, const std::function<Outcome<HttpResponse>()>& send,
    const RetryLimits& limits = {});

}  // namespace daymark::net
