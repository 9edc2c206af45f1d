// daymark gpu deny|restore: denies one GPU its licence on the grounds of a finding, and ends that.
#include "common/arguments.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/order_summary.h"
#include "common/proposing.h"
#include <fmt/format.h>

#include "daymark/authority/client/chip_lookup.h"
#include "daymark/authority/client/denial.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"

namespace daymark::cli {

namespace {

using authority::CaseState;

constexpr std::string_view still_suspended =
    "It is also suspended. Only a resume order ends a suspension early.\n";

struct DenyOptions {
  std::string chip;
  std::string code = "licence.terms";
  std::string rule;
  std::vector<std::string> evidence;
  std::string id;
  std::string answer;
  std::string answer_within;
  std::string appeal_within;
  std::vector<std::string> keys;
  AuthorityAccess authority;
};

Outcome<client::DenialRequest> denial_request(const DenyOptions& options, const ChipId& chip) {
  client::DenialRequest out;
  out.chip = chip;
  out.code = options.code;
  out.rule = options.rule;
  out.answer = options.answer;
  for (const std::string& file : options.evidence) {
    DAYMARK_TRY(const std::vector<Byte> bytes, read_file(file));
    out.evidence.push_back({order::EvidenceKind::other, crypto::sha256(bytes)});
  }
  if (!options.id.empty()) {
    DAYMARK_TRY(out.id, hex_argument<sizeof(Digest)>("--case", options.id));
  }
  if (!options.answer_within.empty()) {
    DAYMARK_TRY(out.answer_within, duration_argument("--answer-within", options.answer_within));
  }
  if (!options.appeal_within.empty()) {
    DAYMARK_TRY(out.appeal_within, duration_argument("--appeal-within", options.appeal_within));
  }
  return out;
}

struct CaseStep {
  std::string text;
  std::string command;
};

std::vector<CaseStep> next_case_steps(const client::CaseView& one,
                                      const authority::ChipDetails& details, bool is_in_batch,
                                      PartyConnection& party) {
  const std::string chip = to_hex(one.stored.chip.view());
  const std::string command = fmt::format("daymark gpu deny {} --case {} {}", chip, to_hex(one.id),
                                          remote_options_text(party.client()));
  if (one.stored.state == CaseState::denied && details.denial_period) {
    return {{fmt::format("The denial stops the GPU from {} until {}. To end it sooner, the parties "
                         "that may sign a resume order run:",
                         to_rfc3339(details.denial_period->from),
                         to_rfc3339(details.denial_period->until)),
             "daymark gpu restore " + chip}};
  }
  if (one.stored.state == CaseState::denied) {
    return {{fmt::format("{} The GPU keeps its current licence until that ends. To end the denial, "
                         "the operator runs:",
                         is_in_batch ? "The latest batch of licences contains the denial."
                                     : "The denial goes into the next batch of licences."),
             "daymark gpu restore " + chip}};
  }
  if (one.stored.state == CaseState::superseded) {
    return {{"The GPU is licensed again. To deny it under the new charter, open a new case:",
             fmt::format("daymark gpu deny {} --rule TEXT --evidence FILE", chip)}};
  }
  const std::string signers = one.needed.empty() ? one.signed_by : one.needed;
  const CaseStep sign{fmt::format("These parties must sign: {}. Each of them runs:", signers),
                      command + " --key KEY"};
  if (one.answer || party.signing().now >= one.notice.answer_until) return {sign};
  return {{fmt::format("The owner may answer until {}, by running:",
                       to_rfc3339(one.notice.answer_until)),
           command + " --answer TEXT --key OWNER_KEY"},
          {fmt::format("After the answer or the deadline, these parties must sign: {}. Each of "
                       "them runs:",
                       signers),
           sign.command}};
}

std::string case_text(const client::CaseView& one, const std::string& name) {
  std::string out = fmt::format("GPU {}: {}.\nCase: {}\nRule {}: {}\n", name,
                                client::case_state_text(one.stored.state), to_hex(one.id),
                                one.notice.code, sanitise(one.notice.rule));
  for (const order::Evidence& evidence : one.notice.evidence)
    out += fmt::format("Evidence (SHA-256): {}\n", to_hex(evidence.digest));
  out += fmt::format("The owner's answer: {}\n", sanitise(one.answer.value_or("none")));
  if (!one.finding) return out;
  return out + fmt::format("Finding: {}\nSigned by: {}\nDeadline for an appeal: {}\n",
                           to_hex(one.finding->hash), one.signed_by,
                           to_rfc3339(one.finding->decision.appeal_until));
}

/// Adds "other_cases" to `document`.
Outcome<std::string> other_cases_text(const client::CaseView& shown, PartyConnection& party,
                                      nlohmann::ordered_json& document) {
  DAYMARK_TRY(const std::vector<client::ListedCase> cases, client::list_cases(party.client()));
  std::string out;
  document["other_cases"] = nlohmann::ordered_json::array();
  for (const client::ListedCase& listed : cases) {
    if (listed.chip != shown.stored.chip || listed.id == shown.id) continue;
    DAYMARK_TRY(const auto one,
                client::fetch_case(party.client(), listed.chip, party.charter(), listed.id));
    if (!one) continue;
    document["other_cases"].push_back({{"case", to_hex(one->id)},
                                       {"state", name_of(one->stored.state)},
                                       {"rule", one->notice.rule},
                                       {"answer_until", to_rfc3339(one->notice.answer_until)}});
    out += "\nAnother case against this " + case_text(*one, to_hex(listed.chip.view()));
  }
  return out;
}

Outcome<Exit> print_denial_case(const client::CaseView& one, PartyConnection& party,
                                const Session& session, const OrderSummary& consequences = {}) {
  const ChipId& chip = one.stored.chip;
  DAYMARK_TRY(const auto entry, client::find_chip(party.client(), to_hex(chip.view())));
  DAYMARK_TRY(const bool is_in_batch, client::has_denial_leaf(party.client(), chip));
  nlohmann::ordered_json out{{"chip", to_hex(chip.view())},
                             {"case", to_hex(one.id)},
                             {"state", name_of(one.stored.state)},
                             {"code", one.notice.code},
                             {"rule", one.notice.rule},
                             {"answer", nullptr},
                             {"answer_until", to_rfc3339(one.notice.answer_until)},
                             {"finding", nullptr},
                             {"appeal_until", nullptr},
                             {"from", nullptr},
                             {"until", nullptr},
                             {"needed", one.needed},
                             {"in_batch", is_in_batch},
                             {"next", nlohmann::ordered_json::array()}};
  if (!consequences.json.is_null()) out["consequences"] = consequences.json;
  if (one.answer) out["answer"] = *one.answer;
  if (one.finding) {
    out["finding"] = to_hex(one.finding->hash);
    out["appeal_until"] = to_rfc3339(one.finding->decision.appeal_until);
  }
  if (const auto& period = entry.details.denial_period;
      period && one.stored.state == CaseState::denied) {
    out["from"] = to_rfc3339(period->from);
    out["until"] = to_rfc3339(period->until);
  }
  std::string text = case_text(one, client::describe_chip(entry)) + consequences.text;
  for (const CaseStep& step : next_case_steps(one, entry.details, is_in_batch, party)) {
    out["next"].push_back(step.command);
    text += fmt::format("{}\n  {}\n", step.text, step.command);
  }
  DAYMARK_TRY(const auto leaf, party.client().leaf(chip));
  if (party.charter().edition >= order::Edition::third) {
    DAYMARK_TRY(const std::string others, other_cases_text(one, party, out));
    text += others;
  } else if (!leaf) {
    text += "This GPU has never had a licence. A denial needs a fleet that issues them.\n";
  }
  session.print(out, text);
  return Exit::success;
}

Outcome<Exit> list_denial_cases(const authority::AuthorityClient& server, const Session& session) {
  DAYMARK_TRY(const std::vector<client::ListedCase> cases, client::list_cases(server));
  nlohmann::ordered_json items = nlohmann::ordered_json::array();
  std::string text;
  for (const client::ListedCase& one : cases) {
    DAYMARK_TRY(const auto entry, client::find_chip(server, to_hex(one.chip.view())));
    items.push_back({{"chip", to_hex(one.chip.view())}, {"state", name_of(one.state)}});
    if (one.id) items.back()["case"] = to_hex(*one.id);
    text += fmt::format("GPU {}: {}.\n", client::describe_chip(entry),
                        client::case_state_text(one.state));
  }
  session.print({{"items", items}}, text.empty() ? "No GPU has a case for a denial.\n" : text);
  return Exit::success;
}

Outcome<Exit> deny_chip(const DenyOptions& options, const Session& session) {
  DAYMARK_TRY(const auto party, PartyConnection::open(options.authority, options.keys, session));
  const authority::AuthorityClient& server = party->client();
  if (options.chip.empty()) return list_denial_cases(server, session);
  DAYMARK_TRY(const ChipId chip, resolve_chip(options.chip, server));
  DAYMARK_TRY(client::DenialRequest request, denial_request(options, chip));
  if (request.rule.empty() && request.answer.empty() && !request.id) {
    DAYMARK_TRY(const auto open, client::fetch_case(server, chip, party->charter()));
    if (open) return print_denial_case(*open, *party, session);
  }
  OrderSummary consequences;
  request.review = [&](const client::CaseView& one,
                       const order::FindingFile& file) -> Outcome<void> {
    consequences = consequences_of_finding(server, file, party->charter(), session.language());
    // A case that this command opens is built from its arguments. The result has the same facts.
    if (!request.id || !session.at_terminal()) return {};
    DAYMARK_TRY(const auto entry, client::find_chip(server, to_hex(chip.view())));
    session.show(case_text(one, client::describe_chip(entry)) +
                 std::exchange(consequences.text, {}));
    return party->confirm();
  };
  DAYMARK_TRY(const client::CaseView open, client::advance_case(server, request, party->signing()));
  return print_denial_case(open, *party, session, consequences);
}

/// PROTOCOL §14.5: only the quorum of a resume ends a denial early.
Outcome<Exit> propose_restoration(const authority::ChipEntry& entry, PartyConnection& party,
                                  const Session& session) {
  client::OrderRequest request;
  request.kind = order::OrderKind::resume;
  request.chips = {entry.chip};
  request.reason = "The GPU's licence is restored.";
  request.ends_denials = true;
  DAYMARK_TRY(const client::ProposalResult result,
              client::draft_and_propose(party.client(), std::move(request), party.signing()));
  const OrderSummary consequences = party.consequences_of(result.id);
  std::string text =
      fmt::format("This order ends the denial of GPU {}.\n", client::describe_chip(entry)) +
      consequences.text + proposal_text(result, party.client(), session.language());
  if (entry.details.suspension) text += still_suspended;
  session.print({{"chip", to_hex(entry.chip.view())},
                 {"restored", result.submitted},
                 {"consequences", consequences.json},
                 {"order", proposal_json(result, party.client())}},
                text);
  return Exit::success;
}

Outcome<Exit> restore_chip(const DenyOptions& options, const Session& session) {
  DAYMARK_TRY(const auto party, PartyConnection::open(options.authority, options.keys, session));
  const authority::AuthorityClient& server = party->client();
  DAYMARK_TRY(const ChipId chip, resolve_chip(options.chip, server));
  DAYMARK_TRY(const auto entry, client::find_chip(server, to_hex(chip.view())));
  if (entry.details.denial_period) return propose_restoration(entry, *party, session);
  DAYMARK_TRY(const bool removed, client::restore_licence(server, chip));
  DAYMARK_TRY(const bool is_in_batch, client::has_denial_leaf(server, chip));
  std::string text = fmt::format(
      removed ? fmt::runtime("The case against GPU {} is closed. The GPU gets a licence as soon as "
                             "the next batch is signed, and that batch is being drafted now.\n")
              : fmt::runtime("GPU {} has no case, so nothing was changed.\n"),
      client::describe_chip(entry));
  if (!removed && is_in_batch) {
    text +=
        "The latest batch denies it a licence. If it is listed under \"deny\" in the authority's "
        "terms.json, remove it there.\n";
  }
  if (entry.details.suspension) text += still_suspended;
  session.print({{"chip", to_hex(chip.view())}, {"restored", removed}}, text);
  return Exit::success;
}

}  // namespace

void define_gpu_restore(CLI::App& command, Session& session) {
  auto options = std::make_shared<DenyOptions>();
  add_required(command, "gpu", options->chip, std::string("The GPU's ") + chip_help);
  add_party_keys_option(command, options->keys)->expected(1)->take_all();
  add_authority_options(command, options->authority);
  command.footer(
      "Example: daymark gpu restore node7/gpu0\n"
      "From edition 3 of the charter, ending a denial needs the signatures of a resume order.");
  session.on_run(command, [options, &session] { return restore_chip(*options, session); });
}

void define_gpu_deny(CLI::App& command, Session& session) {
  auto options = std::make_shared<DenyOptions>();
  CLI::Option* chip = command.add_option(
      "gpu", options->chip, std::string("The GPU's ") + chip_help + ". Omit it to list the cases");
  CLI::Option* rule =
      command.add_option("--rule", options->rule, "Open a case: the rule that was broken")
          ->needs(chip);
  command.add_option("--evidence", options->evidence, "File to cite as evidence (repeatable)")
      ->needs(rule);
  add_with_default(command, "--code", options->code, "Short name of the rule")->needs(rule);
  command
      .add_option("--answer-within", options->answer_within,
                  "How long the owner has to answer (default: 7d, or the charter's notice period "
                  "if that is longer)")
      ->needs(rule);
  command.add_option("--case", options->id, "ID of the case to sign or answer")
      ->needs(chip)
      ->excludes(rule);
  command
      .add_option("--answer", options->answer, "The owner's answer, which needs the owner's key")
      ->needs(chip);
  command
      .add_option("--appeal-within", options->appeal_within,
                  "How long the owner has to appeal; the first signer sets it (default: 7d, or the "
                  "charter's appeal period if that is longer)")
      ->needs(chip);
  add_party_keys_option(command, options->keys)->expected(1)->take_all();
  session.add_yes_option(command);
  add_authority_options(command, options->authority);
  command.footer(
      "Example: daymark gpu deny node7/gpu0 --rule 'The GPU left its site.' --evidence "
      "verdict.json");
  session.on_run(command, [options, &session] { return deny_chip(*options, session); });
}

}  // namespace daymark::cli
