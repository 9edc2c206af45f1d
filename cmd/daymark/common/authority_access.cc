#include "common/authority_access.h"

#include "common/home.h"
#include "common/signers.h"

#include "daymark/authority/access/grant_folder.h"
#include "daymark/authority/client/proposals.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/installation/trust.h"

namespace daymark::cli {

namespace {

constexpr const char* login_key_help =
    "A party's key to log in with, in place of a credential (default: that of `daymark login`)";

struct LoginOptions {
  std::vector<std::string> keys;  ///< The values of --key. They need not be keys of parties.
  bool is_only_for_login = false;
  std::string clock_file;
  std::string saved_key;
};

LoginOptions login_options_in(const CLI::App* command) {
  LoginOptions out;
  while (command != nullptr && command->get_parent() != nullptr)
    command = command->get_parent();
  while (command != nullptr) {
    const CLI::Option* const clock = command->get_option_no_throw("--clock-file");
    if (clock != nullptr && clock->count() != 0) out.clock_file = clock->results().back();
    const CLI::Option* const key = command->get_option_no_throw("--key");
    if (key != nullptr && key->count() != 0) {
      out.keys = key->results();
      out.is_only_for_login = key->get_description() == login_key_help;
    }
    const std::vector<CLI::App*> chosen = command->get_subcommands();
    command = chosen.empty() ? nullptr : chosen.front();
  }
  return out;
}

/// The saved context, unless the options name another authority.
Outcome<std::optional<installation::Context>> context_for(const AuthorityAccess& access) {
  if (access.url.empty()) return home_context();
  auto home = home_context().value_or(std::nullopt);
  return home && home->authority == trim_right(access.url, "/") ? home : std::nullopt;
}

Outcome<authority::AuthorityClient> log_in_with_key(const authority::AuthorityClient& server,
                                                    const LoginOptions& login) {
  // If the authority does not respond, the command's own request reports that.
  const Outcome<std::vector<Byte>> encoded = server.charter();
  if (!encoded) return server;
  DAYMARK_TRY(const order::Charter charter, about(order::parse_charter(*encoded), server.url()));
  const UnixMillis now =
      login.clock_file.empty() ? SystemClock().now() : ControlledClock(login.clock_file).now();
  const authority::AuthorityClient anonymous(
      server.url(), {{}, server.access().trust, server.access().insecure_cleartext});
  Signers signers;
  for (const std::string& name : login.keys) {
    const auto key = signers.open(name);
    if (key && charter.party_of(crypto::key_id((*key)->public_key())))
      return client::log_in(anonymous, charter, **key, now);
    if (login.is_only_for_login)
      return std::unexpected(key ? unknown_key(name, charter, Language::english) : key.error());
  }
  if (login.saved_key.empty()) return server;
  DAYMARK_TRY(const auto key, signers.open(login.saved_key));
  return client::log_in(anonymous, charter, *key, now);
}

}  // namespace

void add_trust_options(CLI::App& command, net::TlsTrust& trust, bool reads_environment) {
  command.add_option("--tls-ca", trust.ca_file, "File of CA certificates to trust for HTTPS")
      ->envname(reads_environment ? "DAYMARK_TLS_CA" : "");
  command
      .add_option("--tls-pin", trust.pin,
                  "SHA-256 of the server's public key for HTTPS, as printed by `daymark fleet "
                  "pin`, or several separated by commas")
      ->envname(reads_environment ? "DAYMARK_TLS_PIN" : "");
}

CLI::Option* add_authority_options(CLI::App& command, AuthorityAccess& access,
                                   const std::string& meaning) {
  access.command = &command;
  command
      .add_option("--credential", access.credential_file,
                  "Credential file granted by the authority (mode 0600)")
      ->envname("DAYMARK_CREDENTIAL");
  add_trust_options(command, access.trust, true);
  command.add_flag("--insecure-cleartext", access.insecure_cleartext,
                   "Allow sending the credential to another machine without TLS");
  return command.add_option("--authority", access.url, meaning);
}

void add_charter_source(CLI::App& command, std::string& file, AuthorityAccess& access) {
  command.add_option("--charter", file, "Charter file");
  add_authority_options(command, access,
                        "URL of the authority to fetch the charter from, instead of --charter")
      ->excludes("--charter");
}

CLI::Option* add_other_authority(CLI::App& command, AuthorityAccess& access,
                                 const std::string& name, const std::string& meaning) {
  const std::string option = "--" + name;
  CLI::Option* url = command.add_option(option, access.url, meaning);
  command
      .add_option(option + "-credential", access.credential_file,
                  "Credential file granted by that authority (mode 0600)")
      ->needs(url);
  command.add_option(option + "-tls-ca", access.trust.ca_file, "Like --tls-ca, for that authority")
      ->needs(url);
  command.add_option(option + "-tls-pin", access.trust.pin, "Like --tls-pin, for that authority")
      ->needs(url);
  return url;
}

Outcome<net::HttpAccess> http_access_of(const AuthorityAccess& access) {
  net::HttpAccess out;
  out.trust = access.trust;
  out.insecure_cleartext = access.insecure_cleartext;
  if (!access.credential_file.empty()) {
    DAYMARK_TRY(out.bearer, authority::read_credential(access.credential_file));
  }
  return out;
}

void add_login_key(CLI::App& command) {
  const auto has = [&](const char* name) { return command.get_option_no_throw(name) != nullptr; };
  if (has("--authority") && has("--credential") && !has("--key"))
    command.add_option("--key")->description(login_key_help)->type_name("TEXT");
}

Outcome<AuthorityAccess> with_saved_context(AuthorityAccess access) {
  DAYMARK_TRY(const auto home, context_for(access));
  if (!home && access.url.empty()) {
    return refuse(errc::usage_wrong, "--authority",
                  "Specify the authority's URL, or run `daymark up` or `daymark login` first. "
                  "There is no installation in " +
                      home_folder());
  }
  if (!home) return access;
  if (access.url.empty() && access.credential_file.empty())
    access.credential_file = home->credential;
  if (access.url.empty()) access.url = home->authority;
  if (!access.trust.is_pinned() && access.trust.ca_file.empty())
    access.trust = installation::trust_of(*home);
  return access;
}

Outcome<authority::AuthorityClient> client_without_login(const AuthorityAccess& access) {
  DAYMARK_TRY(const AuthorityAccess full, with_saved_context(access));
  DAYMARK_TRY(net::HttpAccess shown, http_access_of(full));
  return authority::AuthorityClient(full.url, std::move(shown));
}

Outcome<authority::AuthorityClient> client_of(const AuthorityAccess& access) {
  DAYMARK_TRY(authority::AuthorityClient server, client_without_login(access));
  LoginOptions login = login_options_in(access.command);
  DAYMARK_TRY(const auto home, context_for(access));
  if (home) login.saved_key = home->key;
  // A host's credential has few read permissions, so a key given for logging in replaces it.
  const bool prefers_key = login.is_only_for_login && access.credential_file.empty();
  const bool has_key = !login.keys.empty() || !login.saved_key.empty();
  if (!has_key || (!server.access().bearer.empty() && !prefers_key)) return server;
  return log_in_with_key(server, login);
}

std::string remote_options_text(const authority::AuthorityClient& server) {
  const installation::Directory home(home_folder());
  const Outcome<installation::Settings> settings = installation::read_settings(home);
  const bool is_own = settings && !settings->joined && settings->url() == server.url();
  const std::string out = "--authority " + (is_own ? settings->public_url() : server.url());
  if (is_own && settings->verification != installation::Verification::pin) {
    return settings->verification == installation::Verification::system ? out
                                                                        : out + " --tls-ca CA";
  }
  const net::TlsTrust& trust = server.access().trust;
  if (!trust.pin.empty()) return out + " --tls-pin " + trust.pin;
  return trust.ca_file.empty() ? out : out + " --tls-ca " + trust.ca_file;
}

Outcome<std::vector<Byte>> load_charter(const std::string& file, const AuthorityAccess& access) {
  if (!file.empty()) return read_file(file, order::charter_size_max);
  DAYMARK_TRY(const authority::AuthorityClient client, client_without_login(access));
  return client.charter();
}

Outcome<std::optional<std::vector<Byte>>> optional_charter(const std::string& file) {
  if (file.empty()) return std::nullopt;
  return read_file(file, order::charter_size_max);
}

Outcome<std::optional<std::vector<Byte>>> home_charter(const AuthorityAccess& access) {
  DAYMARK_TRY(const auto home, home_context());
  return optional_charter(access.url.empty() && home ? home->charter : "");
}

}  // namespace daymark::cli
