// daymark gpu retire|replace|reinstall: releases GPUs, and admits those that take their place.
#include <algorithm>

#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/proposing.h"
#include <fmt/format.h>

#include "daymark/authority/client/retirement.h"
#include "daymark/base/errors.h"
#include "daymark/base/hex.h"

namespace daymark::cli {

namespace {

struct RetireOptions {
  std::vector<std::string> chips;
  std::string new_chip;
  std::string host;
  std::string reason;
  bool lift_restrictions = false;
  std::vector<std::string> keys;
  AuthorityAccess authority;
};

using Planner = Outcome<client::RetirementPlan> (*)(const RetireOptions&,
                                                    const authority::AuthorityClient&);

Outcome<authority::ChipEntry> fleet_chip(const std::string& text,
                                         const authority::AuthorityClient& server,
                                         client::Wanted wanted = client::Wanted::enrolled) {
  DAYMARK_TRY(const std::string name, qualified_chip(text));
  return client::find_chip(server, name, wanted);
}

Outcome<client::RetirementPlan> retirement_plan(const RetireOptions& options,
                                                const authority::AuthorityClient& server) {
  if (!options.host.empty()) {
    DAYMARK_TRY(const auto chips, client::chips_of_host(server, options.host));
    return client::plan_host_retirement(chips);
  }
  if (options.chips.empty()) {
    return refuse(errc::usage_wrong, {}, "Specify the GPUs to retire, or a host with --host.");
  }
  std::vector<authority::ChipEntry> chips;
  for (const std::string& text : options.chips) {
    DAYMARK_TRY(chips.emplace_back(), fleet_chip(text, server));
  }
  return client::plan_retirement(chips);
}

Outcome<client::RetirementPlan> replacement_plan(const RetireOptions& options,
                                                 const authority::AuthorityClient& server) {
  DAYMARK_TRY(const auto old_chip, fleet_chip(options.chips.front(), server));
  DAYMARK_TRY(const auto new_chip, fleet_chip(options.new_chip, server, client::Wanted::waiting));
  return client::plan_replacement(old_chip, new_chip);
}

Outcome<client::RetirementPlan> reinstallation_plan(const RetireOptions& options,
                                                    const authority::AuthorityClient& server) {
  return client::plan_reinstallation(server, options.host);
}

std::string retirement_text(const client::RetirementPlan& plan,
                            const client::RetirementResult& result, const PartyConnection& party,
                            Language language) {
  const authority::AuthorityClient& server = party.client();
  std::string out = result.warnings;
  for (const client::ProposalResult& release : result.releases)
    out += party.consequences_of(release.id).text;
  if (plan.release.empty()) out += "Nothing is left to release.\n";
  const bool is_done = std::ranges::all_of(result.releases, &client::ProposalResult::submitted);
  for (const authority::ChipEntry& one : plan.release) {
    out += fmt::format("{} GPU {}.\n", is_done ? "Released" : "Proposed to release",
                       client::describe_chip(one));
  }
  for (const client::ProposalResult& release : result.releases) {
    if (!release.submitted) out += proposal_text(release, server, language);
  }
  for (const client::AdmittedChip& one : result.admissions) {
    const std::string name = client::describe_chip(one.entry);
    out += one.enrolled
               ? fmt::format("GPU {} is enrolled.\n", name)
               : fmt::format("GPU {} still needs {}. Each party signs in its turn with:\n  {}\n",
                             name, one.missing, inbox_sign_command(one.inbox_id, server));
  }
  for (const authority::ChipEntry& one : plan.untouched) {
    const bool waits = one.state == authority::Membership::waiting;
    out += fmt::format("GPU {} is unchanged. {}\n", client::describe_chip(one),
                       waits ? "Admit or decline it with `daymark fleet admit`."
                             : "If it is no longer in use, run `daymark gpu retire`.");
  }
  for (const std::string& credential : result.credentials) {
    out += fmt::format(
        "The authority will revoke the host's credential {} when its GPUs have confirmed the "
        "release, or one day after the release is logged.\n",
        credential);
  }
  return out;
}

nlohmann::ordered_json retirement_json(const client::RetirementPlan& plan,
                                       const client::RetirementResult& result,
                                       const PartyConnection& party) {
  nlohmann::ordered_json out;
  for (const char* const list : {"release", "orders", "admit", "unchanged"})
    out[list] = nlohmann::ordered_json::array();
  for (const authority::ChipEntry& one : plan.release)
    out["release"].push_back(to_hex(one.chip.view()));
  for (const client::ProposalResult& release : result.releases) {
    out["orders"].push_back(proposal_json(release, party.client()));
    out["orders"].back()["consequences"] = party.consequences_of(release.id).json;
  }
  for (const client::AdmittedChip& one : result.admissions) {
    out["admit"].push_back(
        {{"chip", to_hex(one.entry.chip.view())}, {"enrolled", one.enrolled}, {"id", nullptr}});
    if (!one.enrolled) out["admit"].back()["id"] = to_hex(one.inbox_id);
  }
  for (const authority::ChipEntry& one : plan.untouched)
    out["unchanged"].push_back(to_hex(one.chip.view()));
  out["credentials"] = result.credentials;
  out["lifts_restrictions"] = !result.warnings.empty();
  return out;
}

/// The authority resolves the names, so the user must see its answer before a key signs it.
Outcome<void> confirm_retirement(const client::RetirementPlan& plan, const std::string& warnings,
                                 const Session& session) {
  for (const authority::ChipEntry& one : plan.release)
    session.log(fmt::format("About to release GPU {} permanently.", client::describe_chip(one)));
  for (const authority::ChipEntry& one : plan.admit)
    session.log(fmt::format("About to admit GPU {}.", client::describe_chip(one)));
  if (plan.release.empty()) return {};
  return session.confirm(warnings + "A release cannot be undone. Continue?");
}

Outcome<Exit> run_retirement(const RetireOptions& options, Planner planner,
                             const Session& session) {
  DAYMARK_TRY(const auto party, PartyConnection::open(options.authority, options.keys, session));
  const authority::AuthorityClient& server = party->client();
  DAYMARK_TRY(client::RetirementPlan plan, planner(options, server));
  if (!options.reason.empty()) plan.reason = options.reason;
  plan.lifts_restrictions = options.lift_restrictions;
  const auto confirm = [&](const std::string& warnings) {
    return confirm_retirement(plan, warnings, session);
  };
  DAYMARK_TRY(const auto result, client::carry_out(server, plan, party->signing(), confirm));
  session.print(retirement_json(plan, result, *party),
                retirement_text(plan, result, *party, session.language()));
  return Exit::success;
}

void add_retirement_options(CLI::App& command, const std::shared_ptr<RetireOptions>& options,
                            Planner planner, Session& session) {
  command.add_option("--reason", options->reason, "Reason to record in the release order");
  command.add_flag("--lift-restrictions", options->lift_restrictions,
                   "Release a GPU even if it is suspended or denied its licence");
  session.add_yes_option(command);
  add_party_keys_option(command, options->keys)->expected(1)->take_all();
  add_authority_options(command, options->authority);
  session.on_run(
      command, [options, planner, &session] { return run_retirement(*options, planner, session); });
}

}  // namespace

void define_gpu_retire(CLI::App& command, Session& session) {
  auto options = std::make_shared<RetireOptions>();
  CLI::Option* chips =
      command.add_option("gpus", options->chips, std::string("Each GPU's ") + chip_help);
  command.add_option("--host", options->host, "Release this host's GPUs and revoke its credential")
      ->excludes(chips);
  command.footer("Example: daymark gpu retire node7/gpu0");
  add_retirement_options(command, options, retirement_plan, session);
}

void define_gpu_replace(CLI::App& command, Session& session) {
  auto options = std::make_shared<RetireOptions>();
  command
      .add_option_function<std::string>(
          "old", [options](const std::string& text) { options->chips = {text}; },
          std::string("The old GPU's ") + chip_help)
      ->required();
  add_required(command, "new", options->new_chip, std::string("The new GPU's ") + chip_help);
  command.footer("Example: daymark gpu replace node7/gpu0 node7/gpu8");
  add_retirement_options(command, options, replacement_plan, session);
}

void define_gpu_reinstall(CLI::App& command, Session& session) {
  auto options = std::make_shared<RetireOptions>();
  add_required(command, "host", options->host, "Name of the host, which has joined again");
  command.footer("Example: daymark gpu reinstall node7");
  add_retirement_options(command, options, reinstallation_plan, session);
}

}  // namespace daymark::cli
