
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/authority/sync/news.h"
#include "daymark/authority/sync/statements.h"
#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"

namespace daymark::authority::statements {

namespace {

/// Returns the finding.
Outcome<Errc> store_body(Authority& authority, const RouteCall& call, sync::Kind kind,
                         const ChipId& chip) {
  sync::Submission one{kind, chip, bytes_of(call.request->body), &call.caller};
  authority.statements().store({&one, 1});
  DAYMARK_CHECK(one.stored);
  return one.finding;
}

Outcome<Errc> store_signed_body(Authority& authority, const RouteCall& call, sync::Kind kind) {
  DAYMARK_TRY(const ChipRecord signer, authority.chips().signer_of(bytes_of(call.request->body)));
  return store_body(authority, call, kind, signer.chip);
}

}  // namespace

Outcome<net::HttpResponse> post_renewal(Authority& authority, const RouteCall& call) {
  DAYMARK_CHECK(call.caller.chip ? store_signed_body(authority, call, sync::Kind::renewal)
                                 : store_body(authority, call, sync::Kind::renewal, {}));
  const Digest hash = order::request_hash(bytes_of(call.request->body));
  return json_response({{"request", to_hex(hash)}, {"pending", true}});
}

Outcome<net::HttpResponse> post_receipt(Authority& authority, const RouteCall& call) {
  DAYMARK_CHECK(store_signed_body(authority, call, sync::Kind::receipt));
  return net::json_response(200, R"({"stored":true})");
}

Outcome<net::HttpResponse> post_attestation(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const Errc finding, store_signed_body(authority, call, sync::Kind::attestation));
  nlohmann::ordered_json out{{"stored", true}, {"consistent", finding == Errc{}}};
  if (finding != Errc{}) out["finding"] = entry_of(finding).name;
  return json_response(out);
}

Outcome<net::HttpResponse> post_ranging(Authority& authority, const RouteCall& call) {
  const std::string name(call.arguments[0]);
  DAYMARK_TRY(const auto chip, about(from_hex_fixed<ChipId::size>(name), name));
  DAYMARK_CHECK(store_body(authority, call, sync::Kind::ranging, {chip}));
  return net::json_response(200, R"({"stored":true})");
}

Outcome<net::HttpResponse> post_sync(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(auto request, about(sync::parse_request(bytes_of(call.request->body)), "body"));
  sync::Exchange exchange{call.caller, std::move(request)};
  std::vector<sync::Submission> submissions = sync::submissions_of(exchange.request, call.caller);
  authority.statements().store(submissions);
  DAYMARK_TRY(exchange.response.verdicts, sync::verdicts_of(submissions));
  sync::NewsReader news(authority);
  DAYMARK_CHECK(news.refresh());
  DAYMARK_CHECK(news.read(std::array{&exchange}));
  return news.response_to(exchange);
}

}  // namespace daymark::authority::statements
