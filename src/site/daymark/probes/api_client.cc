#include "daymark/probes/api_client.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/locate/errors.h"
#include "daymark/locate/probes/results.h"
#include "daymark/net/errors.h"
#include "daymark/net/http/retry.h"

namespace daymark::probes {

namespace {

/// Globalping names the end of its hourly limit in a header of its own.
Outcome<net::HttpResponse> with_standard_wait(Outcome<net::HttpResponse> response) {
  if (!response || response->status != 429) return response;
  const std::string reset(net::header_of(response->headers, "X-RateLimit-Reset"));
  if (!reset.empty()) response->headers.push_back({"Retry-After", reset});
  return response;
}

/// Both services explain an error in an object named "error". Anything else is quoted as it is.
std::string explanation_in(const std::string& body) {
  const auto document = JsonDocument::parse(body, {});
  const std::optional<JsonNode> error = document ? document->root().find("error") : std::nullopt;
  if (!error) return body;
  std::string out;
  for (const char* const name : {"detail", "message", "errors", "params"}) {
    if (const auto part = error->find(name))
      out += part->text().value_or(print_json(part->value())) + " ";
  }
  return out;
}

}  // namespace

ApiClient::ApiClient(NetworkAccess access, std::string_view scheme) : access_(std::move(access)) {
  access_.url = std::string(trim_right(access_.url, "/"));
  http_.bearer = access_.key;
  http_.scheme = scheme;
}

Outcome<JsonDocument> ApiClient::get(const std::string& path) const {
  return send("GET", path, {});
}

Outcome<JsonDocument> ApiClient::post(const std::string& path, const nlohmann::json& body) const {
  return send("POST", path, print_json(body));
}

Outcome<void> ApiClient::pause(Millis span) const {
  return access_.pause(span) ? Outcome<void>() : refuse(errc::interrupted, access_.url);
}

Outcome<JsonDocument> ApiClient::send(std::string_view method, const std::string& path,
                                      std::string_view body) const {
  const std::string url = access_.url + path;
  const auto send_once = [&] {
    return with_standard_wait(
        net::http_send(method, url, {body, "application/json"}, http_,
                       {.connect_timeout = seconds(15), .answer_max = results_size_max}));
  };
  DAYMARK_TRY(const net::HttpResponse response,
              net::send_with_retries(method, send_once, {5, minutes(1), access_.pause}));
  if (response.status / 100 != 2) return std::unexpected(failure_of(response, url));
  return JsonDocument::parse(response.body, {url, errc::probe_service});
}

Failure ApiClient::failure_of(const net::HttpResponse& response, const std::string& url) const {
  std::string explanation = explanation_in(response.body);
  if (!access_.key.empty() && explanation.contains(access_.key)) explanation.clear();
  std::string detail = fmt::format("HTTP status {}: {}", response.status,
                                   sanitise(utf8_prefix(trim(explanation, " .\r\n"), 500)));
  if (response.status == 401 || response.status == 403) detail += ". Check the API key";
  if (const auto wait = net::retry_after(response, SystemClock().now()))
    detail += ". Try again in " + to_words(*wait);
  return {errc::probe_service, url, detail};
}

Outcome<void> check_measurement_id(const std::string& id) {
  const auto is_plain = [](char c) {
    return (c >= '0' && c <= '9') || (ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z');
  };
  if (!id.empty() && id.size() <= 64 && std::ranges::all_of(id, is_plain)) return {};
  return refuse(errc::usage_wrong, sanitise(id), "A measurement ID has only letters and digits");
}

}  // namespace daymark::probes
