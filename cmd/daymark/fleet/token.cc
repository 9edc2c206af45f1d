// daymark fleet token: lets other machines join this fleet.
#include "common/commands.h"
#include "common/home.h"
#include "common/localised.h"
#include "common/options.h"
#include "up/up.h"
#include <fmt/format.h>

#include "daymark/authority/client/client.h"
#include "daymark/base/file.h"
#include "daymark/crypto/random.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/invitations.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"

namespace daymark::cli {

namespace {

using installation::Settings;

struct TokenOptions {
  std::string directory;
  std::string purpose = "host";
  std::string store;
  std::uint32_t machines = 1;
  std::string out;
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
  const authority::AuthorityClient client(settings.url(),
                                          {{}, installation::trust_of(directory, settings)});
  DAYMARK_TRY(const std::vector<Byte> charter, client.charter());
  crypto::SystemRandom random;
  DAYMARK_TRY(
      const installation::Invitation invitation,
      installation::invite(directory, {settings, charter, purpose, options.store, options.machines},
                           session.clock()->now(), random));
  const std::string text = installation::print_token(invitation.token);
  const std::string until = to_rfc3339(invitation.expires);
  std::string shown = options.machines == 1
                          ? up_phrase::token_instructions.format(language, until)
                          : up_phrase::token_for_several.format(language, options.machines, until);
  std::string role = purpose == "host" ? "" : " --as " + purpose;
  if (purpose == "services") role = " --as beacon,witness,mirror";
  if (purpose != "host") role += " --listen HOST:PORT";
  if (!options.out.empty()) DAYMARK_CHECK(write_text(options.out, text + "\n", FileMode::secret));
  shown +=
      fmt::format("  daymark up --join {}{}\n", options.out.empty() ? text : options.out, role);
  if (!invitation.is_reachable) {
    shown += up_phrase::authority_unreachable.format(language, settings.url());
  }
  session.print({{"token", text},
                 {"until", until},
                 {"reachable", invitation.is_reachable},
                 {"machines", options.machines}},
                shown);
  return Exit::success;
}

}  // namespace

void define_fleet_token(CLI::App& command, Session& session) {
  auto options = std::make_shared<TokenOptions>();
  add_installation_option(command, options->directory);
  add_with_default(
      command, "--as", options->purpose,
      "Role to invite the machine as; `daymark fleet admit --all` only approves witnesses, mirrors "
      "and beacons that were invited in that role. With services, a machine may run one of each")
      ->check(CLI::IsMember({"host", "witness", "mirror", "beacon", "services"}));
  add_with_default(command, "--hosts", options->machines,
                   "Number of machines that the token admits")
      ->check(CLI::Range(1U, machines_max));
  command.add_option("--out", options->out,
                     "Write the token to this file (mode 0600) instead of printing it");
  command.add_option(
      "--store", options->store,
      "The PostgreSQL database that the fleet has moved to, as postgres://USER@HOST/NAME");
  command.footer("Example: daymark fleet token --as witness");
  session.on_run(command, [options, &session] {
    return localised_outcome(session.language(), make_token(*options, session));
  });
}

}  // namespace daymark::cli
