// Builds OpenSSL public keys from a modulus or from coordinates.
#pragma once

#include "daymark/base/bytes.h"
#include "daymark/evidence/pki/openssl_internal.h"

namespace daymark::evidence {

/// An RSA key with exponent 65537; null if the library refuses.
[[nodiscard]] KeyOwner rsa_public_key(ByteView modulus);

/// A key on "P-256" or "P-384", both numbers at most as long as the field; null if the point is not
/// on the curve.
[[nodiscard]] KeyOwner ec_public_key(std::string_view curve, ByteView x, ByteView y);

}  // namespace daymark::evidence
