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
  /// Any command of the program. Through it, a login finds --key and --clock-file.
  const CLI::App* command = nullptr;
};

/// Adds --authority, --credential, --tls-ca, --tls-pin and --insecure-cleartext. Returns
/// --authority.
CLI::Option* add_authority_options(
    CLI::App& command, AuthorityAccess& access,
    const std::string& meaning =
        "URL of the authority (default: that of the installation or of `daymark login`)");

/// Adds --NAME, --NAME-credential, --NAME-tls-ca and --NAME-tls-pin for a second server. Returns
/// --NAME.
CLI::Option* add_other_authority(CLI::App& command, AuthorityAccess& access,
                                 const std::string& name, const std::string& meaning);

/// Reads the credential file. Errors: those of read_credential.
[[nodiscard]] Outcome<net::HttpAccess> http_access_of(const AuthorityAccess& access);

/// Adds --key to a command that connects to an authority and has no such option.
void add_login_key(CLI::App& command);

/// Fills in what the options leave open from the saved context. Without a URL, that is its address,
/// trust and credential. The context's own URL gets only the trust. Errors: errc::usage_wrong if
/// there is neither a URL nor a context, those of read_context.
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
