// Saves how a party or an auditor reaches a fleet, so that its commands need no connection options.
#pragma once

#include <functional>
#include <string>

#include "daymark/authority/client/client.h"
#include "daymark/base/failure.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"

namespace daymark::installation {

/// An empty value keeps what the directory has saved for the same fleet.
struct LoginRequest {
  std::string url;
  std::string fingerprint;  ///< Of the fleet's first charter.
  std::string tls_pin;
  std::string tls_ca;      ///< As for read_ca_option.
  std::string key;         ///< A key file or a PKCS#11 URI.
  std::string credential;  ///< A file.
};

/// Is given a client without a credential, and the first charter, which has been verified.
using CheckLogin =
    std::function<Outcome<void>(const authority::AuthorityClient&, const Context&, ByteView first)>;

/// Verifies the server and the charter, calls `check`, and only then writes the directory. It
/// stores the key's or the credential's path, and no secret. Errors: errc::installation_other if
/// the directory has an installation or another fleet's login,
/// errc::usage_wrong, those of `check` and of the client.
[[nodiscard]] Outcome<Context> save_login(const Directory& directory, const LoginRequest& request,
                                          const CheckLogin& check);

}  // namespace daymark::installation
