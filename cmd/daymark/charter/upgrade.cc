// daymark charter upgrade: amends the charter to the newest edition.
#include "common/amending.h"
#include "common/commands.h"
#include "common/order_summary.h"
#include <fmt/format.h>

#include "daymark/order/charter/charter_revision.h"

namespace daymark::cli {

namespace {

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

void define_charter_upgrade(CLI::App& command, Session& session) {
  auto options = std::make_shared<UpgradeOptions>();
  command
      .add_option("--key", options->keys,
                  std::string("A party's key to sign with (default: the keys in the local "
                              "installation): ") +
                      signer_help)
      ->allow_extra_args(false);
  add_authority_options(command, options->authority);
  command.footer(
      "Example: daymark charter upgrade --key owner.key\n"
      "The amendment takes effect after the notice period. Hosts with an earlier release can no "
      "longer join the fleet after that.");
  session.on_run(command, [options, &session] { return upgrade_charter(*options, session); });
}

}  // namespace daymark::cli
