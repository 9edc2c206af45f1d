// The one-time token by which another machine joins a fleet: where its authority is, by what the
// machine knows it, and a secret that opens the door once.
#pragma once

#include <string>
#include <string_view>

#include "daymark/base/bytes.h"
#include "daymark/base/result.h"

namespace daymark::installation {

struct JoinToken {
  std::string authority;   ///< URL
  std::string tls_pin;     ///< 64 hexadecimal digits; empty: plain HTTP, on one machine
  Digest charter{};        ///< SHA-256 of the charter in force
  std::string credential;  ///< of the role newcomer
};

/// "daymark-join-" and base64 of CBOR [URL, pin, charter, secret]: a word for every shell.
[[nodiscard]] std::string print_token(const JoinToken& token);
/// White space around it is passed over. Errors: errc::installation_token.
[[nodiscard]] Result<JoinToken> parse_token(std::string_view text);

}  // namespace daymark::installation
