
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/protocol/grant_json_internal.h"
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"

namespace daymark::authority::granting {

namespace {

Outcome<GrantScope> requested_scope(const nlohmann::json& body) {
  DAYMARK_TRY(const std::string name, about(required_text_field(body, "role"), "role"));
  const std::optional<Role> role = role_named(name);
  if (!role) return refuse(errc::json_malformed, "role", "unknown");
  const Result<std::string> chip = required_text_field(body, "chip");
  if (chip.has_value() != (role == Role::agent)) {
    return refuse(errc::json_malformed, "chip",
                  "an agent needs a chip ID or \"any\"; other roles must not have one");
  }
  if (chip && *chip == "own") return GrantScope::of_host(Purpose::host);
  if (!chip || *chip == "any") return GrantScope{*role, std::nullopt};
  DAYMARK_TRY(const ByteArray<16> id, about(from_hex_fixed<16>(*chip), "chip"));
  return GrantScope{*role, ChipId{id}};
}

}  // namespace

Outcome<net::HttpResponse> get_grants(Authority& authority, const RouteCall& /*call*/) {
  DAYMARK_TRY(const auto grants, authority.grants().current());
  nlohmann::ordered_json items = nlohmann::ordered_json::array();
  for (const Grant& grant : grants->list())
    items.push_back(listed_grant(grant));
  return json_response({{"grants", items}});
}

Outcome<net::HttpResponse> post_grant(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const auto body, about(parse_json(call.request->body), "body"));
  DAYMARK_TRY(const std::string hash, about(required_text_field(body, "sha256"), "sha256"));
  Grant requested{{}, {}, authority.clock().now(), call.caller.grant};
  DAYMARK_TRY(requested.scope, requested_scope(body));
  DAYMARK_TRY(requested.hash, about(from_hex_fixed<32>(hash), "sha256"));
  DAYMARK_TRY(const auto grants, authority.grants().current());
  const std::optional<Grant> known = grants->find(requested.id());
  if (known && (known->hash != requested.hash || known->scope != requested.scope)) {
    return refuse(errc::json_malformed, "sha256",
                  "this credential is already granted with different rights; create a new one");
  }
  if (!known) DAYMARK_CHECK(authority.grants().add(requested));
  return json_response(listed_grant(known.value_or(requested)));
}

Outcome<net::HttpResponse> post_revocation(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const auto body, about(parse_json(call.request->body), "body"));
  DAYMARK_TRY(const std::string text, about(required_text_field(body, "id"), "id"));
  DAYMARK_TRY(const ByteArray<8> id, about(from_hex_fixed<8>(text), "id"));
  const Outcome<void> removed = authority.grants().remove(to_hex(id));
  const bool gone = removed || removed.error().error.code == errc::authority_grant_unknown;
  if (!gone) return std::unexpected(removed.error());
  const nlohmann::ordered_json out{{"id", to_hex(id)}, {"revoked", removed.has_value()}};
  return json_response(out);
}

}  // namespace daymark::authority::granting
