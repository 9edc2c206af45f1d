// daymark up token: lets another machine join this fleet, once.
#include "common/home.h"
#include "common/localised.h"
#include "up/settings.h"
#include "up/subcommands.h"
#include <fmt/format.h>

#include "daymark/authority/authority.h"
#include "daymark/authority/client.h"
#include "daymark/authority/grant_folder.h"
#include "daymark/crypto/random.h"
#include "daymark/net/url.h"
#include "daymark/node/installation/errors.h"
#include "daymark/node/installation/join_token.h"
#include "daymark/node/installation/setup.h"

namespace daymark::cli {

namespace {

using installation::Settings;

Outcome<Exit> make_token(const std::string& asked, const std::string& purpose,
                         const Session& session) {
  const Language language = session.language();
  const installation::Directory folder(home_folder(asked));
  DAYMARK_TRY(const Settings settings, read_settings(folder));
  if (settings.joined) {
    return refuse(
        errc::installation_other, folder.root(),
        localised(
            language,
            {"this machine joined a fleet; create the token on the machine that runs the authority",
             "本机是加入机群的成员；请在运行管理机构的机器上生成加入令牌",
             "本機是加入機群的成員；請在執行管理機構的機器上產生加入權杖"}));
  }
  installation::JoinToken token{settings.url(), settings.tls_pin, {}, {}};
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
  std::string shown =
      localised(language,
                {"Run this command on the other machine. The token works once and expires at {}.\n",
                 "请在另一台机器上运行以下命令。该加入令牌只能使用一次，将于 {} 过期。\n",
                 "請在另一台機器上執行以下命令。該加入權杖只能使用一次，將於 {} 過期。\n"},
                until);
  shown +=
      fmt::format("  daymark up --join {}{}\n", text, purpose == "host" ? "" : " --as " + purpose);
  if (local) {
    shown += localised(
        language,
        {"Other machines cannot reach {}. To let them join, create the fleet with `daymark up "
         "--listen HOST:PORT`.\n",
         "其他机器无法访问 {}。若要让它们加入，请用 `daymark up --listen HOST:PORT` 创建机群。\n",
         "其他機器無法連上 {}。若要讓它們加入，請用 `daymark up --listen HOST:PORT` 建立機群。\n"},
        token.authority);
  }
  session.print({{"token", text}, {"until", until}, {"reachable", !local}}, shown);
  return Exit::success;
}

}  // namespace

void add_up_token(CLI::App& up, Session& session) {
  auto folder = std::make_shared<std::string>();
  CLI::App* command = up.add_subcommand(
      "token", "Create a one-time token that lets another machine join this fleet");
  command->add_option("--dir", *folder, home_help);
  auto purpose = std::make_shared<std::string>("host");
  command
      ->add_option("--as", *purpose,
                   "Role to invite the machine as; `daymark admit --all` only approves witnesses "
                   "and beacons that were invited in that role")
      ->check(CLI::IsMember({"host", "witness", "beacon"}))
      ->capture_default_str();
  command->footer("Example: daymark up token --as witness");
  session.on_run(*command, [folder, purpose, &session] {
    return localised_outcome(session.language(), make_token(*folder, *purpose, session));
  });
}

}  // namespace daymark::cli
