#include "common/authority_access.h"

#include "common/home.h"

#include "daymark/authority/grant_folder.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"

namespace daymark::cli {

CLI::Option* add_authority_options(CLI::App& command, AuthorityAccess& access,
                                   const std::string& meaning) {
  command
      .add_option("--credential", access.credential_file,
                  "Credential file granted by the authority (mode 0600)")
      ->envname("DAYMARK_CREDENTIAL");
  command
      .add_option("--tls-ca", access.trust.ca_file, "File of CA certificates to trust for HTTPS")
      ->envname("DAYMARK_TLS_CA");
  command
      .add_option(
          "--tls-pin", access.trust.pin,
          "SHA-256 of the server's public key for HTTPS, as printed by `daymark authority pin`")
      ->envname("DAYMARK_TLS_PIN");
  command.add_flag("--insecure-cleartext", access.insecure_cleartext,
                   "Allow sending the credential to another machine without TLS");
  return command.add_option("--authority", access.url, meaning);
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

namespace {

/// A client for the authority that `daymark up` started.
Outcome<authority::AuthorityClient> home_client(AuthorityAccess access) {
  DAYMARK_TRY(const auto home, home_context());
  if (!home) {
    return refuse(
        errc::usage_wrong, "--authority",
        "Specify the authority's URL, or run `daymark up` first. There is no installation in " +
            home_folder());
  }
  access.url = home->authority;
  if (access.credential_file.empty()) access.credential_file = home->credential;
  if (access.trust.pin.empty()) access.trust.pin = home->tls_pin;
  return client_of(access);
}

}  // namespace

Outcome<authority::AuthorityClient> client_of(const AuthorityAccess& access) {
  if (access.url.empty()) return home_client(access);
  DAYMARK_TRY(net::HttpAccess shown, http_access_of(access));
  return authority::AuthorityClient(access.url, std::move(shown));
}

Outcome<std::vector<Byte>> load_charter(const std::string& file, const AuthorityAccess& access) {
  if (!file.empty()) return read_file(file, order::charter_size_max);
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(access));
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
