
#include "daymark/authority/forecast/routes.h"
#include "daymark/authority/orders/proposal_store.h"
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"

namespace daymark::authority::proposing {

namespace {

ProposalStore proposals_of(Authority& authority) {
  return {authority.records(), authority.orders(), authority.clock()};
}

/// The IDs of the inbox items that are not proposals.
Outcome<std::vector<Digest>> other_inbox_items(Authority& authority,
                                               const order::Charter& charter) {
  std::vector<Digest> out;
  DAYMARK_TRY(const std::vector<Admission> admissions, authority.admissions().waiting());
  out.reserve(admissions.size() + 1);
  for (const Admission& admission : admissions)
    out.push_back(admission_id(admission, charter));
  if (const std::optional<BatchDraft>& draft = authority.issues().open()) {
    DAYMARK_TRY(const auto parsed, parse_file(draft->order_file));
    out.push_back(parsed->order.hash);
  }
  return out;
}

}  // namespace

Outcome<net::HttpResponse> get_proposals(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const ProposalList list, proposals_of(authority).list(call.caller));
  return cbor_response(print_proposal_list(list));
}

Outcome<net::HttpResponse> post_proposal(Authority& authority, const RouteCall& call) {
  DAYMARK_CHECK(forecast::check_submitted(authority, bytes_of(call.request->body)));
  DAYMARK_TRY(const ProposalList list,
              proposals_of(authority).take(bytes_of(call.request->body), call.caller));
  return cbor_response(print_proposal_list(list));
}

Outcome<net::HttpResponse> post_decline(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  DAYMARK_TRY(std::vector<Digest> others, other_inbox_items(authority, charter));
  DAYMARK_TRY(const Decline decline,
              proposals_of(authority).decline(bytes_of(call.request->body), std::move(others)));
  const nlohmann::ordered_json out{{"id", to_hex(decline.item)},
                                   {"party", charter.parties.at(decline.party).name}};
  return json_response(out);
}

}  // namespace daymark::authority::proposing
