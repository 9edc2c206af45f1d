// How this machine verifies its fleet's authority, and how it tells other machines to.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/net/tls.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/settings.h"

namespace daymark::installation {

/// A trust by pins follows the authority when it replaces its key (authority/protocol/tls_key.h).
[[nodiscard]] net::TlsTrust trust_of(const Context& context);
[[nodiscard]] net::TlsTrust trust_of(const Directory& directory, const Settings& settings);

/// The CA file that this machine verifies its authority with, or an empty string.
[[nodiscard]] std::string own_ca_file(const Directory& directory, const Settings& settings);

/// What another machine needs to reach an authority. With neither pins nor certificates, it uses
/// the system's certificate authorities.
struct RemoteAccess {
  std::string url;
  std::string tls_pin;
  std::string tls_ca = {};  ///< PEM

  [[nodiscard]] Verification verification() const;
};

/// For the machine that runs the authority. Errors: those of read_text.
[[nodiscard]] Outcome<RemoteAccess> remote_access(const Directory& directory,
                                                  const Settings& settings);

/// The value of --tls-ca that stands for the system's certificate authorities.
inline constexpr std::string_view system_cas = "system";

/// Returns the text of a CA file, or nothing for `system_cas`. Errors: errc::net_tls_trust if it
/// has no certificate, has a private key or is too large for a join token; those of read_text.
[[nodiscard]] Outcome<std::string> read_ca_option(const std::string& file);

/// Runs `check` with the trust that `access` describes. Errors: those of `check` and of writing a
/// temporary file.
[[nodiscard]] Outcome<void> with_trust(
    const RemoteAccess& access, const std::function<Outcome<void>(const net::TlsTrust&)>& check);

/// Saves the certificates of `access`, if it has any, and forgets a pin that was followed earlier.
[[nodiscard]] Outcome<void> save_trust(const Directory& directory, const RemoteAccess& access);

}  // namespace daymark::installation
