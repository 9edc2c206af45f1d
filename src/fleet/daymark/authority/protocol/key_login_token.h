// The format of a key login (docs/spec/proposals.md).
#pragma once

#include <string>
#include <string_view>

#include "daymark/base/ids.h"
#include "daymark/base/units.h"
#include "daymark/crypto/signer.h"

namespace daymark::authority {

inline constexpr std::string_view key_login_prefix = "daymark-key-";

struct KeyLogin {
  FleetId fleet;
  crypto::PublicKey key;
  UnixMillis issued;
};

/// Returns a short-lived bearer token. It is a secret until it expires. Errors: those of the key.
[[nodiscard]] Outcome<std::string> make_key_login(const FleetId& fleet, UnixMillis now,
                                                  crypto::Signer& key);

/// Verifies only the signature, by the key that the token itself names.
[[nodiscard]] Result<KeyLogin> open_key_login(std::string_view token);

}  // namespace daymark::authority
