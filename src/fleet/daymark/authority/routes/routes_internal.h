// The routes that have sources of their own, for the table in routes.cc.
#pragma once

#include "daymark/authority/routes/routes.h"
#include "daymark/cbor/writer.h"

namespace daymark::authority {

/// [envelope, proof, salt, content].
void put_message(cbor::Writer& writer, const HandedOrder& order);
/// Three items: leaf, index, [path…].
void put_leaf_proof(cbor::Writer& writer, const LeafRecord& leaf);

}  // namespace daymark::authority

namespace daymark::authority::joining {

[[nodiscard]] net::HttpResponse cbor_response(ByteView bytes);

/// The logged amendment of the charter whose hash is in the path.
[[nodiscard]] Outcome<net::HttpResponse> get_amendment(Authority& authority, const RouteCall& call);

/// A token's one use: its credential gives way to an agent's, whose hash the caller brings.
[[nodiscard]] Outcome<net::HttpResponse> post_join(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_admissions(Authority& authority,
                                                        const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_admission(Authority& authority,
                                                        const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_admission_group(Authority& authority,
                                                              const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_helpers(Authority& authority, const RouteCall& call);
/// The helpers whose token named what they offer.
[[nodiscard]] Outcome<net::HttpResponse> get_invited(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_decline(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_helper(Authority& authority, const RouteCall& call);

}  // namespace daymark::authority::joining

/// What hosts hand in for their GPUs.
namespace daymark::authority::statements {

[[nodiscard]] Outcome<net::HttpResponse> post_renewal(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_receipt(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_attestation(Authority& authority,
                                                          const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_ranging(Authority& authority, const RouteCall& call);
/// Answers at once. A server that lets requests wait for news uses sync::Server instead.
[[nodiscard]] Outcome<net::HttpResponse> post_sync(Authority& authority, const RouteCall& call);

}  // namespace daymark::authority::statements

namespace daymark::authority::findings {

[[nodiscard]] Outcome<net::HttpResponse> post_finding(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_finding(Authority& authority, const RouteCall& call);

}  // namespace daymark::authority::findings

namespace daymark::authority::proposing {

[[nodiscard]] Outcome<net::HttpResponse> get_proposals(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_proposal(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_decline(Authority& authority, const RouteCall& call);

}  // namespace daymark::authority::proposing

namespace daymark::authority::geofencing {

/// Lists the geofences that an amendment would break, and on request ends them with it.
[[nodiscard]] Outcome<net::HttpResponse> post_amendment(Authority& authority,
                                                        const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_zones(Authority& authority, const RouteCall& call);

}  // namespace daymark::authority::geofencing

/// All chips by slot, for who checks a whole fleet.
namespace daymark::authority::survey {

[[nodiscard]] Outcome<net::HttpResponse> get_slots(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_standings(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_enrolments(Authority& authority,
                                                        const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_statements(Authority& authority,
                                                        const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_usage(Authority& authority, const RouteCall& call);

}  // namespace daymark::authority::survey

/// Credentials. Only their hashes pass here.
namespace daymark::authority::granting {

[[nodiscard]] Outcome<net::HttpResponse> get_grants(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_grant(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_revocation(Authority& authority,
                                                         const RouteCall& call);

}  // namespace daymark::authority::granting

/// How the service is: for balancers and monitors.
namespace daymark::authority::status {

[[nodiscard]] Outcome<net::HttpResponse> get_health(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_ready(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_metrics(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_problems(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> get_limits(Authority& authority, const RouteCall& call);
[[nodiscard]] Outcome<net::HttpResponse> post_refusal(Authority& authority, const RouteCall& call);

}  // namespace daymark::authority::status
