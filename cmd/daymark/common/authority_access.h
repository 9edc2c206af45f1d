// The options of every command that talks to an authority.
#pragma once

#include <string>

#include <CLI/CLI.hpp>

#include "daymark/authority/client/client.h"

namespace daymark::cli {

/// The authority's URL, how to verify its certificate, and the credential to present.
struct AuthorityAccess {
  std::string url;
  std::string credential_file;
  net::TlsTrust trust;
  bool insecure_cleartext = false;
  /// A login searches the command tree from here for the values of --key and --clock-file.
  const CLI::App* command = nullptr;
};

/// Adds --tls-ca and --tls-pin, with which a client verifies its server.
void add_trust_options(CLI::App& command, net::TlsTrust& trust, bool reads_environment);

/// Adds --authority, --credential, --tls-ca, --tls-pin and --insecure-cleartext. Returns
/// --authority.
CLI::Option* add_authority_options(
    CLI::App& command, AuthorityAccess& access,
    const std::string& meaning =
        "URL of the authority (default: that of the installation or of `daymark login`)");

/// Adds --charter, and the options of the authority as its alternative. See load_charter().
void add_charter_source(CLI::App& command, std::string& file, AuthorityAccess& access);

/// Adds --NAME, --NAME-credential, --NAME-tls-ca and --NAME-tls-pin for a second server. Returns
/// --NAME.
CLI::Option* add_other_authority(CLI::App& command, AuthorityAccess& access,
                                 const std::string& name, const std::string& meaning);

/// Reads the credential file. Errors: those of read_credential.
[[nodiscard]] Outcome<net::HttpAccess> http_access_of(const AuthorityAccess& access);

/// Adds --key to a command that connects to an authority and has no such option.
void add_login_key(CLI::App& command);

/// Fills in missing options from the context that `daymark up` or `daymark login` saved. Without a
/// URL, it supplies the address, the TLS trust and the credential. If the URL is the saved one, it
/// supplies only the TLS trust. Errors: errc::usage_wrong if there is neither a URL nor a context,
/// those of read_context.
[[nodiscard]] Outcome<AuthorityAccess> with_saved_context(AuthorityAccess access);

/// A client that presents the credential, if there is one. Errors: those of with_saved_context and
/// read_credential.
[[nodiscard]] Outcome<authority::AuthorityClient> client_without_login(
    const AuthorityAccess& access);

/// The same, but without a credential it logs in with a party's key from --key or from the saved
/// context. Errors: also errc::order_signer_unknown and those of Signers::open, for a key that
/// was given only for logging in.
[[nodiscard]] Outcome<authority::AuthorityClient> client_of(const AuthorityAccess& access);

/// The options with which a party on another machine reaches this authority.
[[nodiscard]] std::string remote_options_text(const authority::AuthorityClient& server);

/// Reads the charter from `file`, or fetches the current one from the authority if `file` is empty.
[[nodiscard]] Outcome<std::vector<Byte>> load_charter(const std::string& file,
                                                      const AuthorityAccess& access);

/// Reads the file of an optional --charter. Returns nothing if `file` is empty.
[[nodiscard]] Outcome<std::optional<std::vector<Byte>>> optional_charter(const std::string& file);

/// The fleet's first charter, if `access` refers to the local installation and there is one.
[[nodiscard]] Outcome<std::optional<std::vector<Byte>>> home_charter(const AuthorityAccess& access);

}  // namespace daymark::cli
