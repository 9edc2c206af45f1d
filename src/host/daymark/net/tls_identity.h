// Makes the certificate of a server that clients know by its pin.
#pragma once

#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::net {

/// Both in PEM. The key is a secret.
struct MadeCertificate {
  std::string certificate;
  std::string key;
};

/// Creates a self-signed ECDSA P-256 certificate for one IP address or host name, valid for ten
/// years from `now`. Errors: errc::net_tls_identity if OpenSSL fails.
[[nodiscard]] Outcome<MadeCertificate> make_certificate(const std::string& host, UnixMillis now);

}  // namespace daymark::net
