// daymark up token: lets another machine join this fleet, once.
#include "common/home.h"
#include "common/localised.h"
#include "up/phrases.h"
#include "up/subcommands.h"
#include <fmt/format.h>

#include "daymark/authority/client.h"
#include "daymark/crypto/random.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/invitations.h"
#include "daymark/node/installation/state_files.h"

namespace daymark::cli {

namespace {

using installation::Settings;

struct TokenOptions {
  std::string directory;
  std::string purpose = "host";
  std::string store;
};

Outcome<Exit> make_token(const TokenOptions& options, const Session& session) {
  const std::string& purpose = options.purpose;
  const Language language = session.language();
  const installation::Directory directory(home_folder(options.directory));
  DAYMARK_TRY(const Settings settings, installation::read_settings(directory));
  if (settings.joined) {
    return refuse(errc::installation_other, directory.root(),
                  up_phrase::token_on_joined_machine.format(language));
  }
  const authority::AuthorityClient client(settings.url(), {{}, {{}, settings.tls_pin}});
  DAYMARK_TRY(const std::vector<Byte> charter, client.charter());
  crypto::SystemRandom random;
  DAYMARK_TRY(const installation::Invitation invitation,
              installation::invite(directory, {settings, charter, purpose, options.store},
                                   session.clock()->now(), random));
  const std::string text = installation::print_token(invitation.token);
  const std::string until = to_rfc3339(invitation.expires);
  std::string shown = up_phrase::token_instructions.format(language, until);
  shown +=
      fmt::format("  daymark up --join {}{}\n", text, purpose == "host" ? "" : " --as " + purpose);
  if (!invitation.is_reachable) {
    shown += up_phrase::authority_unreachable.format(language, settings.url());
  }
  session.print({{"token", text}, {"until", until}, {"reachable", invitation.is_reachable}}, shown);
  return Exit::success;
}

}  // namespace

void add_up_token(CLI::App& up, Session& session) {
  auto options = std::make_shared<TokenOptions>();
  CLI::App* command = up.add_subcommand(
      "token", "Create a one-time token that lets another machine join this fleet");
  command->add_option("--dir", options->directory, home_help);
  command
      ->add_option("--as", options->purpose,
                   "Role to invite the machine as; `daymark admit --all` only approves witnesses, "
                   "mirrors and beacons that were invited in that role")
      ->check(CLI::IsMember({"host", "witness", "mirror", "beacon"}))
      ->capture_default_str();
  command->add_option("--store", options->store,
                      "The PostgreSQL database that the fleet has moved to, as "
                      "postgres://USER@HOST/NAME");
  command->footer("Example: daymark up token --as witness");
  session.on_run(*command, [options, &session] {
    return localised_outcome(session.language(), make_token(*options, session));
  });
}

}  // namespace daymark::cli
