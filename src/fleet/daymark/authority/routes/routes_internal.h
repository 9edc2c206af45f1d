// The handlers for the table in routes.cc that are defined in other files, and what they share.
#pragma once

#include <type_traits>

#include <nlohmann/json_fwd.hpp>

#include "daymark/authority/routes/routes.h"
#include "daymark/cbor/writer.h"

namespace daymark::authority {

// These read numbers in a request's query, and page through lists. Errors: errc::number_malformed.

[[nodiscard]] Outcome<std::uint64_t> number_in(std::string_view text, std::string_view name);
[[nodiscard]] Outcome<std::uint64_t> number_in(const RouteCall& call, std::string_view name,
                                               std::string_view otherwise = "0");

/// The query's `limit`, capped at `most`, which is also the default.
[[nodiscard]] Outcome<std::uint64_t> limit_of(const RouteCall& call, std::uint64_t most);

/// The requested page, with one extra item that shows whether another page follows.
[[nodiscard]] Outcome<Page> page_of(const RouteCall& call);

/// Removes that extra item. Returns the cursor of the next page, or an empty string if there is
/// none.
template <class T>
std::string cut_page(const Page& page, std::vector<T>& items) {
  if (items.size() < page.limit) return {};
  items.pop_back();
  return std::to_string(page.after + items.size());
}

/// The function type of a route's handler. `Handler name;` declares one.
using Handler = std::remove_pointer_t<RouteHandler>;

[[nodiscard]] net::HttpResponse cbor_response(ByteView bytes);
[[nodiscard]] net::HttpResponse json_response(const nlohmann::ordered_json& document);

/// [envelope, proof, salt, content].
void put_message(cbor::Writer& writer, const HandedOrder& order);
/// Three items: leaf, index, [path…].
void put_leaf_proof(cbor::Writer& writer, const LeafRecord& leaf);

}  // namespace daymark::authority

namespace daymark::authority::joining {

/// The logged amendment of the charter whose hash is in the path.
Handler get_amendment;

/// Spends a join token, and grants an agent's credential whose hash the caller sends.
Handler post_join;
Handler get_admissions;
Handler post_admission;
Handler post_admission_group;
Handler get_helpers;
/// The helpers whose token named what they offer.
Handler get_invited;
Handler post_decline;
Handler post_helper;

}  // namespace daymark::authority::joining

/// What hosts hand in for their GPUs.
namespace daymark::authority::statements {

Handler post_renewal;
Handler post_receipt;
Handler post_attestation;
Handler post_ranging;
/// Answers at once. A server that lets requests wait for news uses sync::Server instead.
Handler post_sync;

}  // namespace daymark::authority::statements

namespace daymark::authority::findings {

Handler post_finding;
Handler get_finding;

}  // namespace daymark::authority::findings

namespace daymark::authority::proposing {

Handler get_proposals;
Handler post_proposal;
Handler post_decline;

}  // namespace daymark::authority::proposing

namespace daymark::authority::geofencing {

/// Lists the geofences that an amendment would break, and on request ends them with it.
Handler post_amendment;
Handler get_zones;

}  // namespace daymark::authority::geofencing

/// Lists of all chips by slot, for clients that check a whole fleet.
namespace daymark::authority::survey {

Handler get_slots;
Handler get_standings;
Handler get_enrolments;
Handler get_statements;

}  // namespace daymark::authority::survey

/// Credentials. Only their hashes pass here.
namespace daymark::authority::granting {

Handler get_grants;
Handler post_grant;
Handler post_revocation;

}  // namespace daymark::authority::granting

/// The state of the service, for load balancers and monitoring.
namespace daymark::authority::status {

Handler get_health;
Handler get_ready;
Handler get_metrics;
Handler get_problems;
Handler get_limits;
Handler post_refusal;

}  // namespace daymark::authority::status

/// GPU names, denials and retired hosts.
namespace daymark::authority::chips {

Handler get_names;
Handler post_names;
Handler get_denials;
Handler get_denial;
Handler post_denial;
Handler post_restoration;
Handler post_retirement;

}  // namespace daymark::authority::chips

/// Collected usage and its statements (docs/spec/statements.md).
namespace daymark::authority::metering {

Handler get_memberships;
Handler get_collection;
Handler post_collection;
Handler get_charters;
Handler post_summaries;
/// The usage history, and how much of its allowance each GPU has used.
Handler get_usage;
/// The sums of the summaries by hour, for charts.
Handler get_hours;
/// The usage key, encrypted to a secret that only the latest link to the console has.
Handler get_wrapped_key;
Handler post_wrapped_key;
/// Computing a head takes seconds in a large fleet, so it is apart from logging it, which blocks
/// orders.
Handler post_head;
Handler post_commitment;

}  // namespace daymark::authority::metering
