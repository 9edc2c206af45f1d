#include "daymark/net/http/retry.h"

#include <algorithm>
#include <charconv>
#include <ctime>
#include <thread>

#include "daymark/base/errors.h"
#include "daymark/base/time.h"
#include "daymark/net/errors.h"

namespace daymark::net {

std::optional<Millis> parse_retry_after(std::string_view value, UnixMillis now) {
  std::uint32_t count = 0;
  if (std::from_chars(value.begin(), value.end(), count).ec == std::errc{})
    return std::min(seconds(count), hours(1));
  std::tm date{};
  if (::strptime(std::string(value).c_str(), "%a, %d %b %Y %H:%M:%S GMT", &date) == nullptr)
    return std::nullopt;
  return std::clamp(UnixMillis{::timegm(&date) * 1000} - now, Millis{}, hours(1));
}

std::optional<Millis> retry_after(const HttpResponse& response, UnixMillis now) {
  return parse_retry_after(header_of(response.headers, "Retry-After"), now);
}

bool is_worth_repeating(std::string_view method, const Outcome<HttpResponse>& result) {
  const bool is_idempotent = method != "POST";
  if (!result) return is_idempotent && result.error().error.code == errc::net_closed;
  if (result->status == 503)
    return is_idempotent || !header_of(result->headers, "Retry-After").empty();
  return result->status == 429 || (is_idempotent && is_gateway_error(result->status));
}

Millis backoff(unsigned failures, Millis longest) {
  return std::min(Millis{std::int64_t{500} << std::min(failures, 16U)}, longest);
}

Outcome<HttpResponse> send_with_retries(std::string_view method,
                                        const std::function<Outcome<HttpResponse>()>& send,
                                        const RetryLimits& limits) {
  for (unsigned attempt = 1;; ++attempt) {
    Outcome<HttpResponse> out = send();
    if (attempt >= limits.attempts || !is_worth_repeating(method, out)) return out;
    const std::optional<Millis> asked = out ? retry_after(*out, SystemClock().now()) : std::nullopt;
    const Millis wait = asked.value_or(backoff(attempt, limits.longest_pause));
    if (wait > limits.longest_pause) return out;
    if (!limits.pause) {
      std::this_thread::sleep_for(std::chrono::milliseconds(wait.value));
    } else if (!limits.pause(wait)) {
      return refuse(errc::interrupted, {});
    }
  }
}

}  // namespace daymark::net
