// Detects weak public keys, whose signatures are never accepted (PROTOCOL §1.3).
#pragma once

#include "daymark/crypto/ports.h"

namespace daymark::crypto {

/// Whether `key` encodes a point of low order, canonically or not, as libsodium's
/// ge25519_has_small_order does. Anybody can forge signatures for such a key, so code that stores
/// keys rejects it before anything is signed. It has no side effects.
[[nodiscard]] bool is_low_order(const PublicKey& key);

}  // namespace daymark::crypto
