// daymark charter amend|upgrade|replace-key: writes the next revision of a charter, and proposes
// it.
#include "charter/report.h"
#include "common/amending.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/options.h"
#include "common/order_summary.h"
#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/hex.h"
#include "daymark/crypto/random.h"
#include "daymark/order/charter/charter_file.h"
#include "daymark/order/charter/charter_revision.h"
#include "daymark/order/errors.h"

namespace daymark::cli {

namespace {

/// The option that makes a kind of change. Most have the name of the kind.
std::string option_of_change(std::string_view kind) {
  if (kind == "sunset") return "--end-date";
  if (kind == "trial") return "--mark-trial";
  return kind == "key" ? "--party-key" : fmt::format("--{}", kind);
}

struct AmendOptions {
  std::string out;
  std::string from;
  AuthorityAccess authority;
  bool submit = false;
  bool ends_fence = false;
  std::vector<std::string> signing_keys;
  std::vector<std::vector<std::string>> values;  ///< One list per kind of change.
};

Outcome<std::vector<Byte>> current_charter(const AmendOptions& options) {
  const bool both = !options.from.empty() && !options.authority.url.empty();
  if (both)
    return refuse(errc::usage_wrong, "--charter", "Use either --charter or --authority, not both.");
  return load_charter(options.from, options.authority);
}

Outcome<std::vector<Byte>> amended(const order::Charter& current, const AmendOptions& options) {
  const auto keys = [](const std::string& name) { return crypto::read_public_keys(name); };
  DAYMARK_TRY(order::CharterSpec spec, order::next_revision(current));
  const auto kinds = order::change_kinds();
  for (std::size_t i = 0; i < kinds.size(); ++i) {
    for (const std::string& value : options.values[i]) {
      Outcome<void> changed = order::change(spec, {kinds[i].name, value}, keys);
      if (!changed && changed.error().subject == fmt::format("--{}", kinds[i].name))
        changed.error().subject = option_of_change(kinds[i].name);
      DAYMARK_CHECK(changed);
    }
  }
  crypto::SystemRandom random;
  return order::charter_new(spec, random);
}

Outcome<Exit> amend(const AmendOptions& options, const Session& session) {
  std::unique_ptr<PartyConnection> party;
  std::vector<Byte> old;
  if (options.submit) {
    DAYMARK_TRY(party, PartyConnection::open(options.authority, options.signing_keys, session));
    old.assign(party->charter().encoded.begin(), party->charter().encoded.end());
  } else {
    DAYMARK_TRY(old, current_charter(options));
  }
  DAYMARK_TRY(const order::Charter current, about(order::parse_charter(old), "current charter"));
  DAYMARK_TRY(const std::vector<Byte> encoded, amended(current, options));
  DAYMARK_TRY(const order::Charter next, about(order::parse_charter(encoded), options.out));
  const auto changes = order::differences(current, next);
  if (changes.size() == 1) {
    return refuse(errc::usage_wrong, "charter amend",
                  "The amendment would change nothing. Specify at least one change, for example "
                  "--end-date 2030-01-01.");
  }
  // An amendment takes effect after the notice period of the current charter.
  const UnixMillis binds = session.clock()->now() + current.bounds.notice;
  CharterReport report(next, binds);
  report.check_as_new(&current);
  nlohmann::ordered_json document = report_json(report, session.language());
  document["changes"] = changes_json(changes);
  std::string text = changes_text(changes) + findings_text(report, session.language());
  text += independence_warning(next, document);
  if (report.refused) {
    session.print(document, text);
    return Exit::negative;
  }
  if (next.silence.sunset <= binds) {
    return refuse(errc::charter_sunset, "--end-date", to_rfc3339(next.silence.sunset));
  }
  DAYMARK_TRY(const std::string kept, order::save_charter(options.out, encoded));
  document["charter"] = options.out;
  document["fingerprint"] = to_hex(next.hash);
  document["bytes"] = encoded.size();
  if (!kept.empty()) document["kept"] = kept;
  text += kept_text(options.out, kept) + fmt::format("{}: revision {}, {} bytes, fingerprint {}\n",
                                                     options.out, next.revision, encoded.size(),
                                                     to_hex(next.hash));
  if (party) {
    DAYMARK_TRY(const std::string result,
                amend_charter(*party, encoded, document, session, {.ends = options.ends_fence}));
    text += result;
  }
  session.print(document, text);
  return Exit::success;
}

struct UpgradeOptions {
  std::vector<std::string> keys;
  AuthorityAccess authority;
};

Outcome<Exit> upgrade_charter(const UpgradeOptions& options, const Session& session) {
  DAYMARK_TRY(const auto party, PartyConnection::open(options.authority, options.keys, session));
  const auto newest = static_cast<unsigned>(order::newest_edition);
  nlohmann::ordered_json document{{"edition", newest},
                                  {"changes", nlohmann::ordered_json::array()}};
  if (party->charter().edition == order::newest_edition) {
    session.print(document, fmt::format("The charter already has edition {}.\n", newest));
    return Exit::success;
  }
  DAYMARK_TRY(order::CharterSpec spec, order::next_revision(party->charter()));
  DAYMARK_CHECK(order::change(spec, {"edition", std::to_string(newest)}, {}));
  DAYMARK_TRY(const std::vector<Byte> next, order::charter_new(spec, party->signing().random));
  const auto changes = changes_of(party->charter(), next);
  document["changes"] = changes_json(changes);
  DAYMARK_TRY(const std::string text, amend_charter(*party, next, document, session));
  session.print(document, changes_text(changes) + text);
  return Exit::success;
}

}  // namespace

void define_charter_amend(CLI::App& command, Session& session) {
  auto options = std::make_shared<AmendOptions>();
  const auto kinds = order::change_kinds();
  options->values.resize(kinds.size());
  add_required(command, "file", options->out,
               "Charter file to write. An existing file is kept as a numbered copy");
  CLI::Option* from = command.add_option("--charter", options->from, "File of the current charter");
  CLI::Option* submit =
      command
          .add_flag("--submit", options->submit,
                    "Also sign the amendment, and submit it or propose it to the other parties")
          ->excludes(from);
  add_repeatable(
      command, "--sign-with", options->signing_keys,
      std::string("A party's key to sign with (default: the keys in the local installation): ") +
          signer_help)
      ->needs(submit);
  add_end_fence_option(command, options->ends_fence)->needs(submit);
  add_authority_options(
      command, options->authority,
      "URL of the authority to fetch the current charter from, instead of --charter");
  for (std::size_t i = 0; i < kinds.size(); ++i) {
    command
        .add_option(option_of_change(kinds[i].name), options->values[i], std::string(kinds[i].help))
        ->type_name(std::string(kinds[i].value))
        ->expected(1)
        ->take_all();
  }
  command.footer(
      "Example: daymark charter amend next.charter --end-date 2030-01-01 --bound notice=4d "
      "--submit\n"
      "Without --submit, continue with: daymark order draft amend --new-charter next.charter …");
  session.on_run(command, [options, &session] { return amend(*options, session); });
}

void define_charter_upgrade(CLI::App& command, Session& session) {
  auto options = std::make_shared<UpgradeOptions>();
  add_party_keys_option(command, options->keys)->allow_extra_args(false);
  add_authority_options(command, options->authority);
  command.footer(
      "Example: daymark charter upgrade --key owner.key\n"
      "The amendment takes effect after the notice period. Hosts with an earlier release can no "
      "longer join the fleet after that.");
  session.on_run(command, [options, &session] { return upgrade_charter(*options, session); });
}

void define_charter_replace_key(CLI::App& command, Session& session) {
  auto change = std::make_shared<KeyChange>();
  change->keeps_spare = true;
  add_required(command, "party", change->party, "Name of the party, such as owner");
  add_required(
      command, "public-key", change->key,
      "The party's new public key file. If only its spare key is lost, give its present one");
  command.add_option("--spare", change->spare,
                     "Public key file of a new spare key (default: keep the present spare key)");
  add_key_change_options(command, *change);
  command.footer(
      "Example: daymark charter replace-key owner new/owner.pub --key owner-spare.key\n"
      "If a witness, mirror or beacon lost its key, let a new one join and run `daymark fleet "
      "admit NEW --replace OLD`. Restore a lost log key from a backup, because the amendment that "
      "replaces it must itself be logged.");
  session.on_run(command, [change, &session] { return change_party_keys(*change, session); });
}

}  // namespace daymark::cli
