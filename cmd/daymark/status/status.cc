// daymark status and daymark why: show a GPU's state, what happens next, who restricted it and how
// to lift the restriction.
#include "chip/attest.h"
#include "chip/table.h"
#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/localised.h"
#include "status/phrases.h"
#include "status/text.h"
#include <fmt/format.h>

#include "daymark/agent/agent.h"
#include "daymark/agent/transport.h"
#include "daymark/agent/words.h"
#include "daymark/base/json_internal.h"
#include "daymark/net/errors.h"
#include "daymark/node/gpu_status.h"

namespace daymark::cli {

namespace {

using Json = nlohmann::ordered_json;

struct StatusOptions {
  std::string chip;
  std::string socket;
  AuthorityAccess authority;
  TpmTrust tpm;
  bool check = false;
};

Outcome<agent::AgentState> query_governor(const std::string& socket) {
  governor::Client client(agent::socket_transport(socket));
  DAYMARK_TRY(agent::AgentState out, node::query_gpu(client));
  out.absent = is_absent_at(socket);
  return out;
}

/// The assurance level of a governor's status, as JSON and as text.
struct ShownLevel {
  Json document;
  std::string text;
};

Outcome<ShownLevel> level_of(const std::string& socket, const TpmTrust& tpm,
                             const Session& session) {
  const Language language = session.language();
  Json document;
  document["level"] = "L1";
  if (tpm.enrolment.empty()) {
    return ShownLevel{std::move(document), status_phrase::level_l1.format(language)};
  }
  DAYMARK_TRY(const evidence::TpmVerdict verdict,
              ask_tpm_verdict(socket, tpm, session.clock()->now()));
  const bool bound = verdict.verdict == evidence::Verdict::genuine;
  document["level"] = bound ? "L2" : "L0";
  document["evidence"] = Json::parse(evidence::to_json(verdict));
  if (!bound) {
    return ShownLevel{std::move(document), status_phrase::level_l0.format(
                                               language, sentence(verdict.reason.code, language))};
  }
  std::string text =
      status_phrase::level_l2.format(language, evidence::name_of_tpm(*verdict.certificate));
  if (verdict.boot_changed) {
    text += status_phrase::boot_changed.format(language);
  }
  return ShownLevel{std::move(document), std::move(text)};
}

/// The table row of one GPU of the local installation.
ChipLine home_line(const installation::ContextChip& chip, const Outcome<agent::AgentState>& state,
                   Language language) {
  if (!state) {
    return {chip.name,
            chip.id,
            state_label("unreachable", language),
            describe(localised_failure(language, state.error()), language),
            {}};
  }
  ChipLine line = line_of(chip.name, *state, language);
  if (state->status.status.standing == governor::Standing::unprovisioned) {
    line.state = state_label("pending", language);
    line.rule = status_phrase::needs_approval.format(language);
  }
  if (state->absent) {
    line.state += status_phrase::absent_suffix.format(language);
    line.rule = absent_gpu_text(language);
  }
  return line;
}

/// The local installation, which status and why use unless the command line names another source.
Outcome<installation::Context> required_home(Language language) {
  DAYMARK_TRY(auto home, home_context());
  if (home) return *std::move(home);
  return refuse(errc::usage_wrong, {},
                status_phrase::no_installation.format(language, home_folder()));
}

/// The socket that --governor gives, or else that of the named GPU in the local installation.
Outcome<std::string> chosen_socket(const StatusOptions& options, Language language) {
  if (!options.socket.empty()) return options.socket;
  DAYMARK_TRY(const installation::Context home, required_home(language));
  DAYMARK_TRY(const installation::ContextChip chip, home_chip(home, options.chip, language));
  return chip.governor;
}

std::string not_running_text(Language language) {
  return status_phrase::not_running.format(language, home_folder());
}

/// Shows every GPU of the local installation.
Outcome<Exit> show_home(const StatusOptions& options, const Session& session) {
  const Language language = session.language();
  DAYMARK_TRY(const installation::Context home, required_home(language));
  std::vector<ChipLine> lines;
  std::size_t unreachable = 0;
  Json chips = Json::array();
  bool is_healthy = true;
  for (const installation::ContextChip& chip : home.chips) {
    const Outcome<agent::AgentState> state = query_governor(chip.governor);
    Json document{{"name", chip.name}, {"chip", chip.id}, {"state", "unreachable"}};
    if (!state && state.error().error.code == errc::net_unreachable) ++unreachable;
    if (state) document.update(Json::parse(agent::agent_state_json(*state)));
    chips.push_back(std::move(document));
    lines.push_back(home_line(chip, state, language));
    is_healthy = is_healthy && state && node::passes_health_check(*state);
  }
  const bool is_down = !lines.empty() && unreachable == lines.size();
  session.print({{"authority", home.authority}, {"chips", chips}},
                is_down ? not_running_text(language) : print_table(lines, language));
  return exit_of(is_healthy || !options.check);
}

Outcome<Exit> show_fleet(const StatusOptions& options, const Session& session) {
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  return print_chips(client, session);
}

Outcome<Exit> show_status(const StatusOptions& options, const Session& session) {
  if (!options.authority.url.empty()) return show_fleet(options, session);
  if (options.socket.empty() && options.chip.empty()) return show_home(options, session);
  DAYMARK_TRY(const std::string socket, chosen_socket(options, session.language()));
  DAYMARK_TRY(const agent::AgentState state, query_governor(socket));
  DAYMARK_TRY(const ShownLevel level, level_of(socket, options.tpm, session));
  Json out = Json::parse(agent::agent_state_json(state));
  out.update(level.document);
  session.print(out, gpu_status_text(state, session.language()) + level.text);
  return exit_of(!options.check || agent::may_work(state.status.status.standing));
}

/// Fetches the authority's description of an order, including its signers and reason.
Outcome<Json> order_facts(const StatusOptions& options, bool asks_home, const Digest& hash) {
  if (options.authority.url.empty() && !asks_home) return Json{{"hash", to_hex(hash)}};
  const std::string path = "/orders/" + to_hex(hash);
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  DAYMARK_TRY(const std::string body, client.get(path));
  DAYMARK_TRY(const auto document, about(internal::parse_json(body), client.url() + path));
  return Json(document);
}

/// One line with the signers of an order and the reason that they gave.
std::string signers_line(const Digest& hash, const Json& facts, Language language) {
  if (!facts.contains("signers")) {
    return status_phrase::order_without_signers.format(language, to_hex(hash));
  }
  // dump() escapes any control characters in the authority's reply.
  std::string signers;
  for (const Json& name : facts["signers"])
    signers += (signers.empty() ? "" : ", ") + name.dump();
  std::erase(signers, '"');
  std::string out = status_phrase::order_signed_by.format(language, to_hex(hash), signers);
  if (const Json reason = facts.value("reason", Json()); reason.is_string()) {
    out += status_phrase::with_reason.format(language, reason.dump());
  }
  return out + "\n";
}

Outcome<Exit> why(const StatusOptions& options, const Session& session) {
  const Language language = session.language();
  const bool asks_home = options.socket.empty() && options.authority.url.empty();
  DAYMARK_TRY(const std::string socket, chosen_socket(options, language));
  DAYMARK_TRY(const agent::AgentState state, query_governor(socket));
  const governor::Status& status = state.status.status;
  const bool meant = options.socket.empty() || to_hex(state.chip.view()).starts_with(options.chip);
  if (!meant) {
    return refuse(errc::usage_wrong, {},
                  status_phrase::wrong_governor.format(language, socket, to_hex(state.chip.view()),
                                                       options.chip));
  }
  Json out = Json::parse(agent::agent_state_json(state));
  DAYMARK_TRY(const ShownLevel level, level_of(socket, options.tpm, session));
  out.update(level.document);
  std::string text = gpu_status_text(state, language) + level.text;
  out["orders"] = Json::array();
  for (const Digest& hash : node::restricting_orders(status)) {
    DAYMARK_TRY(const Json facts, order_facts(options, asks_home, hash));
    out["orders"].push_back(facts);
    text += signers_line(hash, facts, language);
  }
  out["lifted_by"] = remedies_of(status, Language::english);
  for (const std::string& way : remedies_of(status, language))
    text += status_phrase::remedy_line.format(language, way);
  session.print(out, text);
  return Exit::success;
}

}  // namespace

void add_status(CLI::App& app, Session& session) {
  auto options = std::make_shared<StatusOptions>();
  CLI::App* status =
      app.add_subcommand("status", "List the GPUs, their state and what happens next");
  CLI::Option* socket = status->add_option("--governor", options->socket,
                                           "Show one GPU, given the path of its governor's socket");
  CLI::Option* url = add_authority_options(*status, options->authority,
                                           "Show the whole fleet, given its authority's URL");
  socket->excludes(url);
  status
      ->add_option("--chip", options->chip,
                   "Show one GPU of this machine, given its name or chip ID")
      ->excludes(socket)
      ->excludes(url);
  status
      ->add_flag("--check", options->check,
                 "Exit with status 1 unless every GPU is observing, licensed or released")
      ->excludes(url);
  add_tpm_trust(*status, options->tpm)->needs(socket);
  status->footer("Example: daymark status");
  session.on_run(*status, [options, &session] {
    return localised_outcome(session.language(), show_status(*options, session));
  });

  auto asked = std::make_shared<StatusOptions>();
  CLI::App* command = app.add_subcommand(
      "why", "Explain a GPU's state, who restricted it and how to lift the restriction");
  command
      ->add_option("chip", asked->chip,
                   "The GPU's name, its chip ID, or at least four leading digits of the ID")
      ->required();
  command->add_option("--governor", asked->socket,
                      "Path of the governor's socket (default: from the local installation)");
  add_authority_options(*command, asked->authority,
                        "URL of the authority, to look up who signed the orders");
  command->footer("Example: daymark why gpu0");
  session.on_run(*command, [asked, &session] {
    return localised_outcome(session.language(), why(*asked, session));
  });
}

}  // namespace daymark::cli
