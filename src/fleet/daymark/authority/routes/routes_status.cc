
#include "daymark/authority/access/key_login.h"
#include "daymark/authority/health/expiries.h"
#include "daymark/authority/health/problem_finder.h"
#include "daymark/authority/routes/routes_internal.h"
#include "daymark/base/error_table.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"

namespace daymark::authority::status {

namespace {

using StatusJson = nlohmann::ordered_json;

/// "ok", or the name of what is wrong.
std::string_view word_of(const Outcome<void>& state) {
  return state ? "ok" : entry_of(state.error().error.code).name;
}

StatusJson peers_json(const PeerCount& peers) {
  return {{"reachable", peers.reachable}, {"of", peers.of}};
}

}  // namespace

Outcome<net::HttpResponse> get_health(Authority& authority, const RouteCall& /*call*/) {
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  DAYMARK_TRY(const order::StreamHead fleet, authority.records().head({}));
  const UnixMillis latest = authority.orders().latest_issued();
  const StatusJson issued =
      latest.value == 0 ? StatusJson(nullptr) : StatusJson(to_rfc3339(latest));
  StatusJson out{{"status", "ok"},
                 {"fleet_seq", fleet.seq},
                 {"fleet_head", to_hex(fleet.hash)},
                 {"log_size", authority.log_size()},
                 {"charter", to_hex(charter.hash)},
                 {"time", to_rfc3339(authority.clock().now())},
                 {"latest_issued", issued}};
  if (const std::optional<Leadership> leadership = authority.leadership()) {
    out["leader"] = leadership->is_leader;
    out["term"] = leadership->term;
  }
  return json_response(out);
}

/// The authority is ready if it can accept an order: the log is open and the store is writable.
/// Unreachable witnesses only delay publication, so they are counted but do not change the status.
Outcome<net::HttpResponse> get_ready(Authority& authority, const RouteCall& /*call*/) {
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  const Outcome<void> log = authority.problem_notes().log;
  const Outcome<void> store = authority.records().probe(authority.clock().now());
  const StatusJson document{
      {"ready", log && store},
      {"log", word_of(log)},
      {"store", word_of(store)},
      {"witnesses", peers_json(authority.count_peers(urls_of(charter.log_policy)))},
      {"mirrors", peers_json(authority.count_peers(urls_of(charter.mirror_policy)))}};
  return net::json_response(log && store ? 200 : 503, print_json(document));
}

Outcome<net::HttpResponse> get_metrics(Authority& authority, const RouteCall& /*call*/) {
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  DAYMARK_TRY(const RecordCounts records, authority.records().counts());
  DAYMARK_TRY(const ProblemReport report, find_problems(authority, Audience::operators));
  Figures figures{.log_entries = authority.log_size(),
                  .records = records,
                  .witnesses = authority.count_peers(urls_of(charter.log_policy)),
                  .mirrors = authority.count_peers(urls_of(charter.mirror_policy)),
                  .answers = authority.tally().by_status(),
                  .leadership = authority.leadership()};
  for (const Problem& problem : report.problems)
    figures.problems.push_back(problem.code);
  figures.expiries = metrics_of(list_expiries(report, charter));
  if (report.tracks_backups) figures.last_backup = report.last_backup.value_or(UnixMillis{});
  return net::HttpResponse{.status = 200,
                           .content_type = std::string(openmetrics_type),
                           .body = metrics_text(figures),
                           .headers = {}};
}

Outcome<net::HttpResponse> get_problems(Authority& authority, const RouteCall& call) {
  const std::optional<Role> role = call.caller.role;
  Audience audience = Audience::operators;
  if (role == Role::agent) audience = Audience::hosts;
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  if (role == Role::monitor || !caller_may_read(call.caller, charter, order::OrderKind::license))
    audience = Audience::monitors;
  DAYMARK_TRY(const ProblemReport report, find_problems(authority, audience));
  return net::json_response(200, print_problems(report));
}

Outcome<net::HttpResponse> get_limits(Authority& authority, const RouteCall& /*call*/) {
  DAYMARK_TRY(const order::Charter charter, about(authority.orders().charter(), "charter"));
  DAYMARK_TRY(const FleetLimits limits,
              authority.limits().at(authority.clock().now(), charter.bounds.notice));
  const StatusJson document{{"cluster_max", limits.cluster_max},
                            {"next_cluster_max", limits.next_cluster_max}};
  return json_response(document);
}

Outcome<net::HttpResponse> post_refusal(Authority& authority, const RouteCall& call) {
  DAYMARK_TRY(const JsonDocument document, JsonDocument::parse(call.request->body, {"refusal"}));
  const JsonNode body = document.root();
  DAYMARK_TRY(const JsonNode root_field, body.at("root"));
  DAYMARK_TRY(const Digest root, root_field.bytes<sizeof(Digest)>());
  DAYMARK_TRY(const JsonNode party_field, body.at("party"));
  DAYMARK_TRY(const std::string party, party_field.text());
  DAYMARK_TRY(const JsonNode reason_field, body.at("reason"));
  DAYMARK_TRY(std::string reason, reason_field.plain_text(refusal_reason_max));
  DAYMARK_CHECK(authority.issues().note_refusal(root, party, std::move(reason)));
  return net::json_response(200, R"({"stored":true})");
}

}  // namespace daymark::authority::status
