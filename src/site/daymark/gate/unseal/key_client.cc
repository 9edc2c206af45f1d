#include "daymark/gate/unseal/key_client.h"

#include <cstdint>
#include <optional>
#include <utility>

#include "daymark/base/json.h"
#include "daymark/net/url.h"
#include "daymark/sealing/release.h"

namespace daymark::unseal {

namespace {

/// The timeout is long because a request can carry a large bundle.
constexpr net::HttpLimits owner_limits{.connect_timeout = seconds(10),
                                       .answer_timeout = minutes(2),
                                       .answer_max = sealing::grant_size_max};
constexpr unsigned status_refused = 403;

/// Returns nothing if the response is not a refusal by the policy.
std::optional<Failure> parse_refusal(const net::HttpResponse& response) {
  if (response.status != status_refused) return std::nullopt;
  const auto body = parse_json(response.body);
  if (!body) return std::nullopt;
  const auto clause = required_text_field(*body, "clause");
  const auto detail = required_text_field(*body, "detail");
  const auto code = number_field(json_field(*body, "error"), "code");
  if (!clause || !detail || !code || *code > 0xFFFF) return std::nullopt;
  return Failure(Errc{static_cast<std::uint16_t>(*code)}, *clause, *detail);
}

}  // namespace

Outcome<std::vector<Byte>> fetch_grant(ByteView request, const std::string& owner_url,
                                       const net::HttpAccess& access) {
  const std::string url = net::join_url(owner_url, "release");
  DAYMARK_TRY(net::HttpResponse response,
              net::http_post(url, {text_of(request), "application/cbor"}, access, owner_limits));
  if (std::optional<Failure> refusal = parse_refusal(response)) return std::unexpected(*refusal);
  DAYMARK_TRY(const std::string body, net::body_of(std::move(response), url));
  const ByteView bytes = bytes_of(body);
  return std::vector<Byte>(bytes.begin(), bytes.end());
}

}  // namespace daymark::unseal
