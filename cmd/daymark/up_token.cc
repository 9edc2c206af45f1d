#include "up_token.h"

#include "home.h"
#include "up_settings.h"
#include <fmt/format.h>

#include "daymark/authority/authority.h"
#include "daymark/authority/client.h"
#include "daymark/authority/grant_folder.h"
#include "daymark/crypto/random.h"
#include "daymark/installation/errors.h"
#include "daymark/installation/founding.h"
#include "daymark/installation/token.h"
#include "daymark/net/url.h"

namespace daymark::cli {

namespace {

using installation::Settings;

Outcome<Exit> make_token(const std::string& asked, const std::string& purpose,
                         const Session& session) {
  const installation::Folder folder(home_folder(asked));
  DAYMARK_TRY(const Settings settings, read_settings(folder));
  if (settings.joined) {
    return refuse(errc::installation_other, folder.root(),
                  "it joined a fleet: make the token where that was founded");
  }
  installation::Token token{settings.url(), settings.tls_pin, {}, {}};
  const authority::AuthorityClient client(token.authority, {{}, {{}, token.tls_pin}});
  DAYMARK_TRY(const std::vector<Byte> charter, client.charter());
  token.charter = crypto::sha256(charter);
  crypto::SystemRandom random;
  token.credential = authority::make_credential(random);
  DAYMARK_TRY(const Digest hash, authority::credential_hash(token.credential));
  const UnixMillis now = session.clock()->now();
  const authority::GrantFolder grants(folder.part(installation::key::authority));
  DAYMARK_CHECK(grants.grant(
      {{authority::Role::newcomer, std::nullopt, authority::purpose_named(purpose)}, hash, now}));
  const std::string text = installation::print_token(token);
  const std::string until = to_rfc3339(now + authority::joining_time);
  const auto url = net::parse_url(token.authority);
  const bool local = url && net::is_loopback(*url);
  session.print({{"token", text}, {"until", until}, {"reachable", !local}},
                fmt::format("On the other machine, once, until {}:\n  daymark up --join {}{}\n{}",
                            until, text, purpose == "host" ? "" : " --as " + purpose,
                            local ? "Only this machine reaches " + token.authority +
                                        ": others can join a fleet that was made with --listen.\n"
                                  : ""));
  return Exit::success;
}

}  // namespace

void add_up_token(CLI::App& up, Session& session) {
  auto folder = std::make_shared<std::string>();
  CLI::App* command = up.add_subcommand(
      "token", "Let another machine join: its chips, or a witness or beacon, wait for signatures");
  command->add_option("--dir", *folder, home_help);
  auto purpose = std::make_shared<std::string>("host");
  command
      ->add_option("--as", *purpose,
                   "What the machine is invited as; admit --all admits no other witness or beacon")
      ->check(CLI::IsMember({"host", "witness", "beacon"}))
      ->capture_default_str();
  command->footer("Example: daymark up token --as witness");
  session.on_run(*command,
                 [folder, purpose, &session] { return make_token(*folder, *purpose, session); });
}

}  // namespace daymark::cli
