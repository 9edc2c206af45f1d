
#include "daymark/authority/protocol/error_status.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/timer.h"
#include "daymark/cbor/items.h"

namespace daymark::authority::joining {

namespace {

using JoiningJson = nlohmann::ordered_json;

net::HttpResponse cbor_list(const std::vector<std::vector<Byte>>& items) {
  return cbor_response(cbor::print_byte_strings(items));
}

/// Clients of release 0.2 reject a list that contains a mirror, so mirrors are listed on request.
Outcome<std::vector<std::vector<Byte>>> listed_helpers(Authority& authority,
                                                       const RouteCall& call) {
  DAYMARK_TRY(auto out, authority.admissions().helpers());
  if (net::query_value(call.request->query, "mirrors") == "1") return out;
  std::erase_if(out, [](const std::vector<Byte>& message) {
    const Result<Helper> helper = open_helper(message);
    return helper && helper->kind == HelperKind::mirror;
  });
  return out;
}

JoiningJson admission_json(const AdmissionState& state) {
  return {{"chip", to_hex(state.chip.view())}, {"enrolled", state.enrolled}};
}

}  // namespace

Outcome<net::HttpResponse> get_amendment(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const Digest charter, about(from_hex_fixed<32>(call.arguments[0]), "charter"));
  // The first link is the first charter, which no amendment brought.
  const auto links = authority.orders().charters().links().subspan(1);
  const auto found = std::ranges::find(
      links, charter, [](const CharterLink* link) { return link->amendment.replaced; });
  if (found == links.end()) return refuse(errc::authority_not_found, "amendment");
  DAYMARK_TRY(const auto stored, authority.records().order((*found)->amendment.order));
  if (!stored) return refuse(errc::authority_not_found, "amendment");
  DAYMARK_TRY(const HandedOrder order, authority.orders().handed(*stored));
  return cbor_response(cbor::encode([&](cbor::Writer& writer) {
    writer.open_array(2);
    writer.open_array(1);
    put_message(writer, order);
    writer.put_null();
  }));
}

Outcome<net::HttpResponse> post_join(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const auto document, about(parse_json(call.request->body), "body"));
  DAYMARK_TRY(const std::string text, about(required_text_field(document, "sha256"), "body"));
  DAYMARK_TRY(const Digest hash, about(from_hex_fixed<32>(text), "sha256"));
  const UnixMillis now = authority.clock().now();
  if (has_elapsed(joining_time + hours(1), call.caller.granted + -hours(1), now)) {
    return refuse(errc::authority_credential_unknown, call.request->path,
                  "the join token has expired");
  }
  const Purpose purpose = call.caller.purpose.value_or(Purpose::host);
  if (purpose != Purpose::host && text_field(document, "as") == "host") {
    return refuse(errc::authority_role_denied, call.request->path,
                  "the join token is for " +
                      (purpose == Purpose::services ? "" : std::string("a ")) +
                      std::string(name_of(purpose)) + ", not a host");
  }
  const Grant agent{GrantScope::of_host(purpose), hash, now, call.caller.grant};
  DAYMARK_CHECK(authority.exchange_grant(call.caller.grant, agent));
  return json_response({{"role", name_of(Role::agent)}});
}

Outcome<net::HttpResponse> get_admissions(Authority& authority, const RouteCall& call) {
  // Clients of earlier releases reject a list that is longer than the default.
  DAYMARK_TRY(const std::uint64_t limit, number_in(call, "limit", std::to_string(joining_max)));
  DAYMARK_TRY(std::vector<Admission> waiting, authority.admissions().waiting());
  waiting.resize(std::min<std::uint64_t>(waiting.size(), limit));
  std::vector<std::vector<Byte>> out;
  std::ranges::transform(waiting, std::back_inserter(out), print_admission);
  return cbor_list(out);
}

Outcome<net::HttpResponse> post_admission(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const AdmissionState state,
              authority.admissions().take(bytes_of(call.request->body), call.caller));
  return json_response(admission_json(state));
}

Outcome<net::HttpResponse> post_admission_group(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(
      const auto messages,
      about(cbor::parse_byte_strings(bytes_of(call.request->body), admission_group_max), "body"));
  DAYMARK_TRY(const auto states, authority.admissions().take_all(messages, call.caller));
  JoiningJson items = JoiningJson::array();
  for (const Outcome<AdmissionState>& state : states) {
    items.push_back(state ? admission_json(*state)
                          : printed_json(error_response(state.error()).body));
  }
  return json_response({{"items", items}});
}

Outcome<net::HttpResponse> get_helpers(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const auto helpers, listed_helpers(authority, call));
  return cbor_list(helpers);
}

Outcome<net::HttpResponse> get_invited(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(auto all, listed_helpers(authority, call));
  DAYMARK_TRY(const auto grants, authority.grants().current());
  std::vector<std::vector<Byte>> out;
  for (std::vector<Byte>& message : all) {
    DAYMARK_TRY(const Helper helper, about(open_helper(message), "helper"));
    DAYMARK_TRY(const std::string sponsor, authority.admissions().sponsor_of({}, helper.key.bytes));
    const std::optional<Grant> grant = grants->find(sponsor);
    const std::optional<Purpose> purpose = grant ? grant->scope.purpose : std::nullopt;
    if (purpose == Purpose::services || purpose == purpose_named(name_of(helper.kind))) {
      out.push_back(std::move(message));
    }
  }
  return cbor_list(out);
}

Outcome<net::HttpResponse> post_decline(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const auto body, about(parse_json(call.request->body), "body"));
  Admissions& admissions = authority.admissions();
  std::string sponsor;
  if (const Result<std::string> helper = required_text_field(body, "helper")) {
    DAYMARK_TRY(const ByteArray<32> key, about(from_hex_fixed<32>(*helper), "helper"));
    DAYMARK_TRY(sponsor, admissions.sponsor_of({}, key));
    DAYMARK_CHECK(admissions.decline_helper({key}));
  } else {
    DAYMARK_TRY(const std::string text, about(required_text_field(body, "chip"), "chip"));
    DAYMARK_TRY(const ByteArray<16> chip, about(from_hex_fixed<16>(text), "chip"));
    DAYMARK_TRY(sponsor, admissions.sponsor_of({chip}));
    DAYMARK_CHECK(admissions.decline_chip({chip}));
  }
  return json_response({{"credential", sponsor}});
}

Outcome<net::HttpResponse> post_helper(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const Helper helper,
              authority.admissions().take_helper(bytes_of(call.request->body), call.caller));
  const JoiningJson out{{"name", helper.name}, {"kind", name_of(helper.kind)}};
  return json_response(out);
}

}  // namespace daymark::authority::joining
