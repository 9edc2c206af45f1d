// The token with which another machine joins a fleet. It contains the authority's address,
// the values that authenticate the authority, and a secret.
#pragma once

#include <string>
#include <string_view>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"

namespace daymark::installation {

inline constexpr std::size_t token_size_max = 32'768;

struct JoinToken {
  std::string authority;    ///< URL
  std::string tls_pin;      ///< 64 hexadecimal digits, or empty for plain HTTP or a CA.
  Digest charter{};         ///< The SHA-256 of the charter in force.
  std::string credential;   ///< A credential with the role newcomer.
  std::string tls_ca = {};  ///< CA certificates in PEM. Without them or a pin, the system's apply.
};

/// Returns "daymark-join-" followed by the base64 of the CBOR array [URL, pin, charter, secret],
/// which has the CA certificates as a fifth item if there are any.
/// The result needs no quoting in a shell.
[[nodiscard]] std::string print_token(const JoinToken& token);
/// Surrounding white space is ignored. Errors: errc::installation_token.
[[nodiscard]] Result<JoinToken> parse_token(std::string_view text);

}  // namespace daymark::installation
