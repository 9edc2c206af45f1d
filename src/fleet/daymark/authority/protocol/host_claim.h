// How a host shows that a chip is its own: the chip attests with a nonce that is bound to the
// host's credential. Another host cannot use that attestation, and others learn nothing from the
// nonce. The same nonce also tells the authority which editions the chip's governor knows.
#pragma once

#include <algorithm>
#include <array>

#include "daymark/crypto/ports.h"
#include "daymark/order/edition.h"

namespace daymark::authority {

/// The first 16 bytes of `random`, and 16 bytes of their HMAC under the credential's hash.
[[nodiscard]] inline Digest claim_nonce(const Digest& credential, Digest random) {
  constexpr std::size_t half = sizeof(Digest) / 2;
  const std::array<ByteView, 2> parts{bytes_of("daymark host claim v1"),
                                      ByteView(random).first(half)};
  const Digest tag = crypto::hmac_sha256(credential, parts);
  std::copy_n(tag.begin(), half, random.begin() + half);
  return random;
}

inline constexpr std::string_view edition_marker = "edit";

/// `random` with a start that names the newest edition. claim_nonce keeps that start. Authorities
/// of every release store such an attestation, which they would refuse if it had a new claim.
[[nodiscard]] inline Digest edition_nonce(order::Edition newest, Digest random) {
  std::ranges::copy(bytes_of(edition_marker), random.begin());
  random[edition_marker.size()] = static_cast<Byte>(newest);
  return random;
}

[[nodiscard]] inline bool knows_edition(ByteView nonce, order::Edition edition) {
  return nonce.size() == sizeof(Digest) && text_of(nonce).starts_with(edition_marker) &&
         nonce[edition_marker.size()] >= static_cast<Byte>(edition);
}

[[nodiscard]] inline bool is_claim_of(const Digest& credential, ByteView nonce) {
  Digest given{};
  if (nonce.size() != given.size()) return false;
  copy_bytes(nonce, given);
  return claim_nonce(credential, given) == given;
}

}  // namespace daymark::authority
