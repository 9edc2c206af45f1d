// The routes that check an amendment against the geofences, and tell signers their zones.

#include "daymark/authority/licences/geofences.h"
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/order/geofence.h"

namespace daymark::authority::geofencing {

namespace {

struct AmendmentQuery {
  std::vector<Byte> charter;
  bool ends = false;
  std::uint64_t after = 0;
  std::string terms;  ///< The caller's terms file, which the authority may not be using yet.
};

Outcome<AmendmentQuery> parse_amendment_query(const RouteCall& call) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(call.request->body, {"request"}));
  const JsonNode body = document.root();
  DAYMARK_CHECK(body.has_only({"charter", "end", "after", "terms"}));
  AmendmentQuery out;
  DAYMARK_TRY(const JsonNode charter, body.at("charter"));
  DAYMARK_TRY(const std::string hex, charter.text());
  DAYMARK_TRY(out.charter, about(from_hex(hex), "charter"));
  if (const auto end = body.find("end")) {
    DAYMARK_TRY(out.ends, end->boolean());
  }
  if (const auto after = body.find("after")) {
    DAYMARK_TRY(out.after, after->number<std::uint64_t>());
  }
  // Reading terms stores facts about them, and only operators may give the authority terms.
  const auto terms = body.find("terms");
  if (terms && call.caller.role != Role::signer) out.terms = print_json(terms->value());
  return out;
}

/// Terms that cannot be read are reported as a problem, and no licence is drafted from them.
std::map<Digest, order::Fence> fences_in_terms(Authority& authority, const AmendmentQuery& query,
                                               Geofences& geofences) {
  const std::string file = authority.problem_board().notes().terms_file;
  const Outcome<BatchTerms> terms = geofences.read_terms(
      file.empty() ? query.terms : read_text(file, terms_size_max).value_or(""));
  std::map<Digest, order::Fence> out;
  if (!terms) return out;
  const auto add = [&](const LicenceTerms& one) {
    if (one.has_fence) out.emplace(order::fence_id(one.fence), one.fence);
  };
  add(terms->common);
  for (const auto& [chip, own] : terms->chips)
    add(own);
  return out;
}

}  // namespace

Outcome<net::HttpResponse> post_amendment(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const AmendmentQuery query, parse_amendment_query(call));
  DAYMARK_TRY(const order::Charter next, about(order::parse_charter(query.charter), "charter"));
  DAYMARK_TRY(const order::Charter current, about(authority.orders().charter(), "charter"));
  const UnixMillis now = authority.clock().now();
  const CharterChain& chain = authority.orders().charters();
  nlohmann::ordered_json out{{"conflicts", nlohmann::ordered_json::array()}, {"next", nullptr}};
  // No other amendment can be accepted now, and the pending one must not gain an effect that its
  // signers did not see.
  if (chain.waiting(now) != nullptr) return json_response(out);
  Geofences geofences(authority.records(), chain, now);
  DAYMARK_TRY(HeldFences held, find_held_fences(authority.records(), authority.archive(),
                                                query.after, now, current));
  std::map<Digest, order::Fence> in_terms;
  if (query.after == 0) in_terms = fences_in_terms(authority, query, geofences);
  for (const auto& [id, fence] : in_terms)
    held.fences[id].fence = fence;
  for (const auto& [id, one] : held.fences) {
    DAYMARK_TRY(const std::string reason, geofences.conflict(one.fence, next));
    if (reason.empty()) continue;
    if (query.ends) DAYMARK_CHECK(geofences.end_with(one.fence, next.hash));
    out["conflicts"].push_back({{"id", to_hex(id)},
                                {"name", geofences.name_of(one.fence)},
                                {"reason", reason},
                                {"in_terms", in_terms.contains(id)},
                                {"gpus", one.gpus},
                                {"starts", nullptr}});
    if (one.starts) out["conflicts"].back()["starts"] = to_rfc3339(*one.starts);
  }
  if (held.next) out["next"] = *held.next;
  return json_response(out);
}

Outcome<net::HttpResponse> get_zones(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const Digest id,
              about(from_hex_fixed<sizeof(Digest)>(call.arguments[0]), "geofence"));
  Geofences geofences(authority.records(), authority.orders().charters(), authority.clock().now());
  DAYMARK_TRY(const std::string zones, geofences.zones(id));
  return net::json_response(200, R"({"zones":)" + zones + "}");
}

}  // namespace daymark::authority::geofencing
