// daymark gpu why: explains a GPU's state, who restricted it and how to lift the restriction.
#include <algorithm>

#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/localised.h"
#include "common/options.h"
#include "common/order_summary.h"
#include "status/gpu_view.h"
#include "status/phrases.h"
#include "status/text.h"

#include "daymark/agent/words.h"
#include "daymark/authority/client/denial.h"
#include "daymark/authority/protocol/errors.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/governor/errors.h"
#include "daymark/node/gpu_status.h"
#include "daymark/node/health/diagnosis.h"
#include "daymark/node/health/order_lookup.h"

namespace daymark::cli {

namespace {

/// The orders for this GPU that are announced, and its suspensions that have not ended.
nlohmann::ordered_json current_orders(const nlohmann::json& record, UnixMillis now) {
  nlohmann::ordered_json out = nlohmann::ordered_json::array();
  const bool has_suspension = json_field(record, "suspension").is_object();
  // A later suspension replaces an earlier one.
  UnixMillis latest;
  for (const nlohmann::json& order : json_field(record, "orders")) {
    if (text_field(order, "kind") == "suspend" &&
        time_field(order, "until").value_or(UnixMillis{}) != UnixMillis{})
      latest = std::max(latest, time_field(order, "issued").value_or(UnixMillis{}));
  }
  for (const nlohmann::json& order : json_field(record, "orders")) {
    const bool is_current = text_field(order, "kind") == "suspend"
                                ? has_suspension &&
                                      time_field(order, "until").value_or(UnixMillis{}) > now &&
                                      time_field(order, "issued").value_or(UnixMillis{}) == latest
                                : time_field(order, "binds_at").value_or(UnixMillis{}) > now;
    if (is_current) out.push_back(nlohmann::ordered_json(order));
  }
  return out;
}

std::string attested_lines(const nlohmann::json& attestation, Language language) {
  if (!attestation.is_object()) return {};
  const std::string time = sanitise(text_field(attestation, "latest"));
  std::string out = time.empty() ? "" : status_phrase::reported_line.format(language, time);
  const auto table = error_table();
  const auto reason =
      std::ranges::find(table, sanitise(text_field(attestation, "reason")), &ErrorEntry::name);
  if (reason == table.end()) return out;
  return out + status_phrase::reason_line.format(language, sentence(reason->code, language));
}

/// A logged denial, which may not be in a batch yet, or else the newest leaf if that is a denial.
nlohmann::json denial_of(const nlohmann::json& record) {
  nlohmann::json logged = json_field(record, "denial_terms");
  if (logged.is_object()) return logged;
  const nlohmann::json& leaf = json_field(record, "leaf");
  return text_field(leaf, "kind") == "denial" ? leaf : nlohmann::json();
}

std::string licence_lines(const nlohmann::json& leaf, const nlohmann::json& denial, UnixMillis now,
                          Language language) {
  std::string out;
  if (text_field(leaf, "kind") == "licence")
    out = status_phrase::licence_line.format(language, sanitise(text_field(leaf, "not_after")));
  if (!denial.is_object()) return out;
  return out + status_phrase::denial_line.format(
                   language, health::denial_text(
                                 sanitise(text_field(denial, "reason")),
                                 time_field(denial, "appeal_until").value_or(UnixMillis{}), now));
}

/// Describes a GPU on another host. `record` is the response to GET /chips/ID. Fields that are
/// missing or malformed are left out.
GpuView fleet_gpu_view(const nlohmann::json& record, UnixMillis now, Language language) {
  const nlohmann::json& attestation = json_field(record, "attestation");
  // The last leaf of a released GPU is a denial, although the GPU needs no licence.
  const bool is_released = json_field(record, "released") == true;
  const nlohmann::json leaf = is_released ? nlohmann::json() : json_field(record, "leaf");
  const nlohmann::json& suspension = json_field(record, "suspension");
  const std::string id = sanitise(text_field(record, "chip"));
  std::string state = sanitise(text_field(attestation, "state"));
  const bool is_outdated = is_released && state != "released";
  if (is_outdated) state = "released";
  if (state.empty()) state = "no report";
  const nlohmann::json denial = is_released ? nlohmann::json() : denial_of(record);
  const Restrictions restrictions{state, sanitise(text_field(suspension, "until")),
                                  denial.is_object(), id,
                                  sanitise(text_field(attestation, "reason"))};

  GpuView out;
  out.document = {{"chip", id},
                  {"host", json_field(record, "host")},
                  {"name", json_field(record, "name")},
                  {"serial", json_field(record, "serial")},
                  {"state", state},
                  {"reason", json_field(attestation, "reason")},
                  {"reported_at", json_field(attestation, "latest")},
                  {"licence", text_field(leaf, "kind") == "licence" ? leaf : nlohmann::json()},
                  {"denial", sanitise(text_field(denial, "reason"))},
                  {"appeal_until", json_field(denial, "appeal_until")},
                  {"suspension", suspension},
                  {"orders", current_orders(record, now)},
                  {"lifted_by", remedies_of(restrictions, Language::english)}};
  out.text = status_phrase::gpu_line.format(language, id, state_label(state, language));
  if (const std::string host = sanitise(text_field(record, "host")); !host.empty()) {
    out.text +=
        status_phrase::location_line.format(language, host, sanitise(text_field(record, "name")));
  }
  if (!is_outdated) out.text += attested_lines(attestation, language);
  out.text += licence_lines(leaf, denial, now, language);
  if (suspension.is_object()) {
    out.text += status_phrase::suspension_line.format(
        language, sanitise(text_field(suspension, "from")), restrictions.suspended_until);
  }
  if (const std::string latest = sanitise(text_field(suspension, "latest_end")); !latest.empty())
    out.text += status_phrase::latest_end_line.format(language, latest);
  for (const nlohmann::ordered_json& order : out.document["orders"])
    out.text += signers_line(order, language);
  out.text += remedy_lines(restrictions, language);
  return out;
}

using Json = nlohmann::ordered_json;

struct WhyOptions {
  std::string chip;
  std::string socket;
  AuthorityAccess authority;
};

/// The change at the end of the GPU's grace period, or null. The authority's forecast lacks it,
/// because it assumes that the GPU meets its terms.
nlohmann::json grace_end_of(const governor::Status& status,
                            const Outcome<authority::AuthorityClient>& server, UnixMillis now) {
  if (status.standing != governor::Standing::grace || status.grace_left.value == 0 || !server)
    return {};
  const Outcome<std::vector<Byte>> encoded = server->charter();
  if (!encoded) return {};
  const Result<order::Charter> charter = order::parse_charter(*encoded);
  if (!charter) return {};
  // PROTOCOL §4.2 and §12.4
  const bool is_waived = charter->silence.action == order::OnSilence::observe &&
                         status.reason != errc::gov_allowance && status.denied == 0;
  const char* const waived = charter->edition < order::Edition::third ? "unrestricted" : "limited";
  const std::string date = to_rfc3339({(now + status.grace_left).value / 1000 * 1000});
  const Phrase& text =
      is_waived ? status_phrase::grace_ends_without_stop : status_phrase::grace_ends_with_stop;
  return {{"from", date},
          {"until", nullptr},
          {"what", "work"},
          {"before", "limited"},
          {"after", is_waived ? waived : "lapsed"},
          {"gpu_count", 1},
          {"gpus", nlohmann::json::array()},
          {"text",
           {text.format(Language::english, date), text.format(Language::simplified_chinese, date),
            text.format(Language::traditional_chinese, date)}}};
}

/// Appends the GPU's upcoming changes, unless no charter applies to it.
void add_future(GpuView& view, const Outcome<authority::AuthorityClient>& server,
                const std::string& id, Language language, const nlohmann::json& grace_end = {}) {
  const Json& state = view.document["state"];
  if (state == "unprovisioned" || state == "released") return;
  const OrderSummary future = future_of_gpu(server, id, language, grace_end);
  view.document["future"] = future.json;
  view.text += (view.text.ends_with('\n') ? "" : "\n") + future.text;
}

/// Says whether a denial is proposed. The field is null if the caller may not read the cases.
void add_open_case(GpuView& view, const authority::AuthorityClient& server, const std::string& id,
                   Language language) {
  const auto cases = client::list_cases(server);
  const bool is_open =
      cases && std::ranges::any_of(*cases, [&](const client::ListedCase& one) {
        return to_hex(one.chip.view()) == id && (one.state == authority::CaseState::notice ||
                                                 one.state == authority::CaseState::decided);
      });
  view.document["denial_proposed"] = cases ? Json(is_open) : Json();
  if (is_open) view.text += status_phrase::open_case_line.format(language, id);
}

/// The authority's descriptions of the orders that restrict the GPU.
Outcome<Json> restricting_orders_json(const WhyOptions& options, const health::GpuFacts& gpu) {
  const std::vector<Digest> hashes = node::restricting_orders(gpu.state->status.status);
  const AuthorityAccess& access = options.authority;
  Json out = Json::array();
  if (hashes.empty() || (access.url.empty() && gpu.chip.name.empty())) {
    for (const Digest& hash : hashes)
      out.push_back({{"hash", to_hex(hash)}});
    return out;
  }
  DAYMARK_TRY(const authority::AuthorityClient server, client_of(access));
  SystemClock clock;
  return health::look_up_orders({server.url(), server.access()}, gpu, health::system_probes(clock));
}

Outcome<Exit> explain_own_gpu(const WhyOptions& options, const std::string& socket,
                              const Session& session) {
  const Language language = session.language();
  DAYMARK_TRY(const health::GpuFacts gpu, query_governor(socket, session));
  const std::string id = to_hex(gpu.state->chip.view());
  if (!options.socket.empty() && !id.starts_with(options.chip)) {
    return refuse(errc::usage_wrong, {},
                  status_phrase::wrong_governor.format(language, socket, id, options.chip));
  }
  DAYMARK_TRY(GpuView view, view_of(gpu, {}, session));
  DAYMARK_TRY(view.document["orders"], restricting_orders_json(options, gpu));
  for (const Json& order : view.document["orders"])
    view.text += signers_line(order, language);
  const governor::Status& status = gpu.state->status.status;
  const Restrictions restrictions{agent::name_of(status.standing),
                                  to_rfc3339(status.suspended_until), !gpu.state->denial.empty(),
                                  id, std::string(entry_of(status.reason).name)};
  view.document["lifted_by"] = remedies_of(restrictions, Language::english);
  view.text += remedy_lines(restrictions, language);
  // A governor that is named by its socket need not belong to the local installation's fleet.
  if (options.socket.empty() || !options.authority.url.empty()) {
    const Outcome<authority::AuthorityClient> server = client_of(options.authority);
    const UnixMillis now = status.clock.fresh ? status.clock.earliest : session.clock()->now();
    if (server) add_open_case(view, *server, id, language);
    add_future(view, server, id, language, grace_end_of(status, server, now));
  }
  session.print(view.document, view.text);
  return Exit::success;
}

Outcome<Exit> explain_fleet_gpu(const WhyOptions& options, const Session& session) {
  DAYMARK_TRY(const std::string id, chip_id_of(options.chip, options.authority));
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  DAYMARK_TRY(const std::string body, client.get("/chips/" + id));
  DAYMARK_TRY(const nlohmann::json record, about(parse_json(body), client.url()));
  GpuView view = fleet_gpu_view(record, session.clock()->now(), session.language());
  add_open_case(view, client, id, session.language());
  add_future(view, client, id, session.language());
  session.print(view.document, view.text);
  return Exit::success;
}

Outcome<Exit> why(const WhyOptions& options, const Session& session) {
  if (!options.socket.empty()) return explain_own_gpu(options, options.socket, session);
  const Outcome<installation::Context> home = required_home(session.language());
  if (!home && !options.authority.url.empty()) return explain_fleet_gpu(options, session);
  if (!home) return std::unexpected(home.error());
  const auto own = home_chip(*home, options.chip, session.language());
  if (own) return explain_own_gpu(options, own->governor, session);
  const Outcome<Exit> explained = explain_fleet_gpu(options, session);
  if (explained || !options.authority.url.empty() || home->chips.empty()) return explained;
  // A host may not read other GPUs, so the list of its own is the more useful error. That list is
  // also the only one that is translated.
  const Failure& failure = explained.error();
  const bool is_unknown = failure.error.code == errc::usage_wrong;
  const bool is_untranslated = is_unknown && session.language() != Language::english;
  if (is_untranslated || failure.error.code == errc::authority_refused)
    return std::unexpected(own.error());
  if (!is_unknown) return explained;
  return refuse(errc::usage_wrong, {},
                failure.detail + " This machine has " + gpu_names(home->chips) + ".");
}

}  // namespace

void define_gpu_why(CLI::App& command, Session& session) {
  auto options = std::make_shared<WhyOptions>();
  add_required(command, "gpu", options->chip,
               "The GPU's name, HOST/NAME, serial number, or at least four digits of its ID");
  command.add_option("--governor", options->socket,
                     "Path of the governor's socket (default: from the local installation)");
  add_authority_options(command, options->authority,
                        "URL of the authority, to look up orders and the GPUs of other hosts");
  command.footer("Example: daymark gpu why gpu0");
  session.on_run(command, [options, &session] {
    return localised_outcome(session.language(), why(*options, session));
  });
}

}  // namespace daymark::cli
