// Creates, renews and inspects the keys and certificates of servers. All texts are PEM.
#pragma once

#include <span>
#include <string>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::net {

inline constexpr Millis certificate_life = days(3650);

// The error of all functions is errc::net_tls_identity, without a subject.

/// A new ECDSA key on P-256. It is a secret.
[[nodiscard]] Outcome<std::string> make_tls_key();

/// The pin that a certificate for this key has.
[[nodiscard]] Outcome<Digest> pin_of_key(const std::string& key);

/// A self-signed certificate for these host names and IP addresses. It is valid from a day before
/// `from`, because a client's clock may be behind, until `until`.
[[nodiscard]] Outcome<std::string> certify_key(const std::string& key,
                                               std::span<const std::string> hosts, UnixMillis from,
                                               UnixMillis until);

/// Converts the contents of a certificate file to plain PEM. It may be DER, or PEM with another
/// encoding, other line endings or indentation. Anything else remains for the caller to refuse.
[[nodiscard]] std::string normalise_certificates(const std::string& contents);

struct CertificateFacts {
  Digest pin{};
  UnixMillis end;
  bool is_own = false;  ///< Whether it comes from certify_key.
};

/// Describes the first certificate in the text.
[[nodiscard]] Outcome<CertificateFacts> inspect_certificate(const std::string& certificate);

}  // namespace daymark::net
