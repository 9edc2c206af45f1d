// The options of every command that talks to an authority.
#pragma once

#include <string>

#include <CLI/CLI.hpp>

#include "daymark/authority/client.h"

namespace daymark::cli {

/// Where an authority is, by what it is known, and who asks.
struct AuthorityAccess {
  std::string url;
  std::string credential_file;
  net::TlsTrust trust;
  bool insecure_cleartext = false;
};

/// Adds --authority, which is returned, --credential, --tls-ca, --tls-pin and --insecure-cleartext.
CLI::Option* add_authority_options(
    CLI::App& command, AuthorityAccess& access,
    const std::string& meaning = "URL of the authority (default: the local installation's)");

/// For one more authority: adds --NAME, which is returned, --NAME-credential, --NAME-tls-ca and
/// --NAME-tls-pin.
CLI::Option* add_other_authority(CLI::App& command, AuthorityAccess& access,
                                 const std::string& name, const std::string& meaning);

/// The credential and what is trusted. Errors: those of read_credential.
[[nodiscard]] Outcome<net::HttpAccess> http_access_of(const AuthorityAccess& access);

/// A client that shows the credential, if one is named; without a URL, of the installation of
/// `daymark up`. Errors: those of read_credential, errc::usage_wrong where there is none.
[[nodiscard]] Outcome<authority::AuthorityClient> client_of(const AuthorityAccess& access);

}  // namespace daymark::cli
