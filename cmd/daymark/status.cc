// daymark status, daymark why: what holds, what lapses or binds next, who decided, what lifts it.
#include "arguments.h"
#include "authority_access.h"
#include "chip_attest.h"
#include "chip_table.h"
#include "commands.h"
#include "governor_access.h"
#include "home.h"
#include <fmt/format.h>

#include "daymark/agent/agent.h"
#include "daymark/agent/transport.h"
#include "daymark/agent/words.h"
#include "daymark/base/json_internal.h"

namespace daymark::cli {

namespace {

using Json = nlohmann::ordered_json;

constexpr const char* absent_note = "The driver does not list this GPU, so it permits no jobs.";

struct StatusOptions {
  std::string chip;
  std::string socket;
  AuthorityAccess authority;
  TpmTrust tpm;
  bool check = false;
};

Outcome<agent::AgentState> ask(const std::string& socket) {
  governor::Client client(agent::socket_transport(socket));
  agent::AgentState out;
  DAYMARK_TRY(const governor::Identity identity, client.identify());
  out.chip = crypto::chip_id(identity.chip);
  DAYMARK_TRY(out.status, client.status());
  out.time = out.status.status.clock.latest;
  out.absent = is_absent_at(socket);
  return out;
}

std::string time_text(UnixMillis time) {
  return time.value == 0 ? "no stated time" : to_rfc3339(time);
}

std::string next_text(const governor::Status& status) {
  if (status.next == governor::NextEvent::none) return "nothing is due";
  return fmt::format("{} at {} (in {})", agent::name_of(status.next), time_text(status.next_at),
                     to_words(status.next_in));
}

std::string status_text(const agent::AgentState& state, Language language) {
  const governor::Status& status = state.status.status;
  std::string out =
      fmt::format("chip {}: {}\n", to_hex(state.chip.view()), agent::name_of(status.standing));
  if (state.absent) out += fmt::format("  absent: {}\n", absent_note);
  if (status.reason != Errc{}) {
    out += fmt::format("  rule: {}: {}\n", entry_of(status.reason).name,
                       sentence(status.reason, language));
  }
  out += fmt::format("  next: {}\n", next_text(status));
  for (std::size_t i = 0; i < status.pending_count; ++i) {
    const governor::Announced& order = status.pending[i];
    out += fmt::format("  announced: {} {} binds at {}\n", order::name_of(order.kind),
                       to_hex(order.order), time_text(order.binds_at));
  }
  if (status.queued.id == 0) return out;
  return out + fmt::format("  announced: narrower terms of licence {} bind at {}\n",
                           status.queued.id, time_text(status.queued.not_before));
}

/// The level that the chip's words have for whoever asks here.
struct ShownLevel {
  Json document;
  std::string text;
};

Outcome<ShownLevel> level_of(const std::string& socket, const TpmTrust& tpm,
                             const Session& session) {
  Json document;
  document["level"] = "L1";
  if (tpm.enrolment.empty()) {
    return ShownLevel{std::move(document), "  level: L1, root on the host could forge this\n"};
  }
  DAYMARK_TRY(const evidence::TpmVerdict verdict,
              ask_tpm_verdict(socket, tpm, session.clock()->now()));
  const bool bound = verdict.verdict == evidence::Verdict::genuine;
  document["level"] = bound ? "L2" : "L0";
  document["evidence"] = Json::parse(evidence::to_json(verdict));
  if (!bound) {
    return ShownLevel{
        std::move(document),
        fmt::format("  level: L0, {}\n", sentence(verdict.reason.code, session.language()))};
  }
  const std::string_view boot = verdict.boot_changed ? "; booted otherwise than at enrolment" : "";
  return ShownLevel{std::move(document),
                    fmt::format("  level: L2, bound to {}{}\n",
                                evidence::name_of_tpm(*verdict.certificate), boot)};
}

/// Every chip of the installation of `daymark up`.
Outcome<Exit> show_home(const StatusOptions& options, const Session& session) {
  DAYMARK_TRY(const auto home, home_context());
  if (!home) {
    return refuse(
        errc::usage_wrong, "status",
        "name --governor or --authority; no installation of `daymark up` is in " + home_folder());
  }
  std::vector<ChipLine> lines;
  Json chips = Json::array();
  bool well = true;
  for (const installation::ContextChip& chip : home->chips) {
    const Outcome<agent::AgentState> state = ask(chip.governor);
    Json document{{"name", chip.name}, {"chip", chip.id}, {"state", "unreachable"}};
    if (state) document.update(Json::parse(agent::agent_state_json(*state)));
    chips.push_back(std::move(document));
    lines.push_back(state ? line_of(chip.name, *state, session.language())
                          : ChipLine{chip.name,
                                     chip.id,
                                     "unreachable",
                                     describe(state.error(), session.language()),
                                     {}});
    const bool pending =
        state && state->status.status.standing == governor::Standing::unprovisioned;
    if (pending) {
      lines.back().state = "pending";
      lines.back().rule = "It waits until its parties have signed: daymark admit.";
    }
    if (state && state->absent) {
      lines.back().state += " (absent)";
      lines.back().rule = absent_note;
    }
    well = well && state && (state->absent || agent::may_work(state->status.status.standing));
  }
  session.print({{"authority", home->authority}, {"chips", chips}}, print_table(lines));
  return exit_of(well || !options.check);
}

Outcome<Exit> show_fleet(const StatusOptions& options, const Session& session) {
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  return print_chips(client, session);
}

Outcome<Exit> show_status(const StatusOptions& options, const Session& session) {
  if (!options.authority.url.empty()) return show_fleet(options, session);
  if (options.socket.empty() && options.chip.empty()) return show_home(options, session);
  DAYMARK_TRY(const std::string socket, socket_of({options.socket, options.chip}));
  DAYMARK_TRY(const agent::AgentState state, ask(socket));
  DAYMARK_TRY(const ShownLevel level, level_of(socket, options.tpm, session));
  Json out = Json::parse(agent::agent_state_json(state));
  out.update(level.document);
  session.print(out, status_text(state, session.language()) + level.text);
  return exit_of(!options.check || agent::may_work(state.status.status.standing));
}

/// An order as the authority describes it: who signed and why.
Outcome<Json> order_facts(const StatusOptions& options, bool asks_home, const Digest& hash) {
  if (options.authority.url.empty() && !asks_home) return Json{{"hash", to_hex(hash)}};
  const std::string path = "/orders/" + to_hex(hash);
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  DAYMARK_TRY(const std::string body, client.get(path));
  DAYMARK_TRY(const auto document, about(internal::parse_json(body), client.url() + path));
  return Json(document);
}

/// What ends the present state, by the rules of PROTOCOL; one sentence each.
std::vector<std::string> lifts(const governor::Status& status) {
  switch (status.standing) {
    case governor::Standing::suspended:
      return {fmt::format("it ends by itself at {}", time_text(status.suspended_until)),
              "resume ends it at once, by its quorum alone, even with the log down"};
    case governor::Standing::lapsed: return {"a new licence, answering the chip's renewal request"};
    case governor::Standing::grace:
      return {"a new licence; young signed times or receipts of beacons, where those are missing"};
    default: return {};
  }
}

/// The chip's socket, and whether somebody can be asked about its orders.
Outcome<std::string> socket_of_chip(const StatusOptions& options, bool& asks_home) {
  asks_home = options.socket.empty() && options.authority.url.empty();
  return socket_of({options.socket, options.socket.empty() ? options.chip : ""});
}

Outcome<Exit> why(const StatusOptions& options, const Session& session) {
  bool asks_home = false;
  DAYMARK_TRY(const std::string socket, socket_of_chip(options, asks_home));
  DAYMARK_TRY(const agent::AgentState state, ask(socket));
  const governor::Status& status = state.status.status;
  const bool meant = options.socket.empty() || to_hex(state.chip.view()).starts_with(options.chip);
  if (!meant) return refuse(errc::usage_wrong, socket, "another chip answers at this socket");
  Json out = Json::parse(agent::agent_state_json(state));
  DAYMARK_TRY(const ShownLevel level, level_of(socket, options.tpm, session));
  out.update(level.document);
  std::string text = status_text(state, session.language()) + level.text;
  out["orders"] = Json::array();
  std::vector<Digest> hashes;
  if (status.suspending != Digest{}) hashes.push_back(status.suspending);
  for (std::size_t i = 0; i < status.pending_count; ++i)
    hashes.push_back(status.pending[i].order);
  for (const Digest& hash : hashes) {
    DAYMARK_TRY(const Json facts, order_facts(options, asks_home, hash));
    out["orders"].push_back(facts);
    text += fmt::format("  order {}: signed by {}, reason {}\n", to_hex(hash),
                        facts.value("signers", Json::array()).dump(),
                        facts.value("reason", Json("not known here")).dump());
  }
  out["lifted_by"] = lifts(status);
  for (const std::string& way : lifts(status))
    text += "  lifted by: " + way + "\n";
  session.print(out, text);
  return Exit::success;
}

}  // namespace

void add_status(CLI::App& app, Session& session) {
  auto options = std::make_shared<StatusOptions>();
  CLI::App* status = app.add_subcommand("status", "What holds, and what lapses or binds next");
  CLI::Option* socket =
      status->add_option("--governor", options->socket, "One chip, by its socket");
  CLI::Option* url = add_authority_options(*status, options->authority, "The whole fleet");
  socket->excludes(url);
  status->add_option("--chip", options->chip, "One chip of `daymark up`, by name or id")
      ->excludes(socket)
      ->excludes(url);
  status->add_flag("--check", options->check, "End with 1 unless every shown chip may work")
      ->excludes(url);
  add_tpm_trust(*status, options->tpm)->needs(socket);
  status->footer("Example: daymark status");
  session.on_run(*status, [options, &session] { return show_status(*options, session); });

  auto asked = std::make_shared<StatusOptions>();
  CLI::App* command = app.add_subcommand("why", "Which rule decided, who signed, what lifts it");
  command->add_option("chip", asked->chip, "Its name, its id, or the beginning of it")->required();
  command->add_option("--governor", asked->socket, "The chip's socket");
  add_authority_options(*command, asked->authority, "URL, to say who signed");
  command->footer("Example: daymark why gpu0");
  session.on_run(*command, [asked, &session] { return why(*asked, session); });
}

}  // namespace daymark::cli
