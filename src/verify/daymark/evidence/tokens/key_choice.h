// Parses a JWK Set (RFC 7517 §5) that the user trusts, and picks the key for a token from it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/evidence/tokens/cose_key.h"

namespace daymark::evidence {

/// The maximum size of a file. Published sets include a certificate chain for each key.
inline constexpr std::size_t key_set_text_max = 1UL << 20;

struct KeySetEntry {
  std::string id;                   ///< The member "kid", or empty.
  std::optional<VerifyingKey> key;  ///< Absent if it is malformed or unsupported, such as RSA.
  bool is_for_signatures = true;    ///< False if "use" or "key_ops" states another purpose.
  bool is_damaged = false;          ///< True if its curve is supported but the key is invalid.
};

using KeySet = std::vector<KeySetEntry>;

/// Returns nothing unless `text` is a JSON object with an array "keys". After a byte order mark,
/// it can be UTF-16.
[[nodiscard]] std::optional<KeySet> parse_key_set(std::string_view text);

/// Narrows the set by the token's key ID and then by its algorithm. If several keys remain, it
/// returns the one that made the signature, or else the first. The caller must still verify the
/// token with the result. If `content` has no readable signature, any supported key is returned, so
/// that the verifier reports what is wrong with it. Errors: errc::key_set_no_fit and
/// errc::key_set_purpose, without a subject.
[[nodiscard]] Outcome<VerifyingKey> choose_key(const KeySet& keys, ByteView content);

}  // namespace daymark::evidence
