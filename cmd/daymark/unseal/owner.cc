#include "unseal/owner.h"

#include "unseal/key.h"

#include "daymark/base/json_internal.h"
#include "daymark/net/http_client.h"
#include "daymark/net/url.h"
#include "daymark/sealing/release.h"

namespace daymark::cli {

namespace {

/// Bundles of long histories travel with a request.
constexpr net::HttpLimits owner_limits{.connect_timeout = seconds(10),
                                       .answer_timeout = minutes(2),
                                       .answer_max = sealing::grant_size_max};
constexpr unsigned status_refused = 403;

/// What the owner said no by (seal_serve.cc); none where the answer is of another kind.
std::optional<Failure> refusal_in(const net::HttpResponse& answer) {
  if (answer.status != status_refused) return std::nullopt;
  const auto body = daymark::internal::parse_json(answer.body);
  const auto clause = body ? daymark::internal::text_member(*body, "clause") : fail(Errc{});
  const auto detail = body ? daymark::internal::text_member(*body, "detail") : fail(Errc{});
  if (!clause || !detail || !body->contains("error")) return std::nullopt;
  const nlohmann::json& error = (*body)["error"];
  const bool has_code = error.is_object() && error.contains("code") &&
                        error["code"].is_number_unsigned() && error["code"] <= 0xFFFF;
  if (!has_code) return std::nullopt;
  return Failure(Errc{error["code"].get<std::uint16_t>()}, *clause, *detail);
}

Outcome<std::vector<Byte>> hand_in(ByteView request, const AuthorityAccess& owner) {
  DAYMARK_TRY(const net::HttpAccess access, http_access_of(owner));
  const std::string url = net::join_url(owner.url, "release");
  DAYMARK_TRY(net::HttpResponse answer,
              net::http_post(url, {text_of(request), "application/cbor"}, access, owner_limits));
  if (std::optional<Failure> refusal = refusal_in(answer)) return std::unexpected(*refusal);
  DAYMARK_TRY(const std::string body, net::body_of(std::move(answer), url));
  const ByteView bytes = bytes_of(body);
  return std::vector<Byte>(bytes.begin(), bytes.end());
}

}  // namespace

Outcome<AskedGrant> ask_owner(const UnsealRequestOptions& options, const AuthorityAccess& owner) {
  DAYMARK_TRY(const SealedFile sealed, open_sealed(options.sealed));
  DAYMARK_TRY(const ReadyRequest request, make_request(options, sealed));
  auto grant = hand_in(request.file, owner);
  if (grant) return AskedGrant{*std::move(grant), request.key};
  delete_request_key(request.key);
  return std::unexpected(grant.error());
}

}  // namespace daymark::cli
