// The options of every command that talks to an authority.
#pragma once

#include <string>

#include <CLI/CLI.hpp>

#include "daymark/authority/client.h"

namespace daymark::cli {

/// The authority's URL, how to verify its certificate, and the credential to present.
struct AuthorityAccess {
  std::string url;
  std::string credential_file;
  net::TlsTrust trust;
  bool insecure_cleartext = false;
};

/// Adds --authority, --credential, --tls-ca, --tls-pin and --insecure-cleartext. Returns
/// --authority.
CLI::Option* add_authority_options(
    CLI::App& command, AuthorityAccess& access,
    const std::string& meaning = "URL of the authority (default: the local installation's)");

/// Adds --NAME, --NAME-credential, --NAME-tls-ca and --NAME-tls-pin for a second server. Returns
/// --NAME.
CLI::Option* add_other_authority(CLI::App& command, AuthorityAccess& access,
                                 const std::string& name, const std::string& meaning);

/// Reads the credential file. Errors: those of read_credential.
[[nodiscard]] Outcome<net::HttpAccess> http_access_of(const AuthorityAccess& access);

/// A client that presents the credential, if one is given. Without a URL it connects to the local
/// installation's authority. Errors: those of read_credential; errc::usage_wrong if there is no
/// installation.
[[nodiscard]] Outcome<authority::AuthorityClient> client_of(const AuthorityAccess& access);

/// Reads the charter from `file`, or fetches the current one from the authority if `file` is empty.
[[nodiscard]] Outcome<std::vector<Byte>> load_charter(const std::string& file,
                                                      const AuthorityAccess& access);

/// Reads the file of an optional --charter. Returns nothing if `file` is empty.
[[nodiscard]] Outcome<std::optional<std::vector<Byte>>> optional_charter(const std::string& file);

/// The fleet's first charter, if `access` refers to the local installation and there is one.
[[nodiscard]] Outcome<std::optional<std::vector<Byte>>> home_charter(const AuthorityAccess& access);

}  // namespace daymark::cli
