// Converts ECDSA signatures to DER, and verifies signatures with OpenSSL.
#pragma once

#include <vector>

#include "daymark/base/bytes.h"
#include "daymark/evidence/pki/openssl_internal.h"

namespace daymark::evidence {

/// Encodes SEQUENCE { r, s } from r followed by s, of `coordinate_size` bytes each. The result is
/// empty for any other length.
[[nodiscard]] std::vector<Byte> der_signature(ByteView signature, std::size_t coordinate_size = 48);

/// Encodes SEQUENCE { r, s } for numbers of any length. The result is empty if allocation fails.
[[nodiscard]] std::vector<Byte> ecdsa_sequence(ByteView r, ByteView s);

/// Verifies a PKCS #1 or DER signature. Returns false if `key` or `digest` is null.
[[nodiscard]] bool signature_verifies(EVP_PKEY* key, const EVP_MD* digest, ByteView message,
                                      ByteView signature);

}  // namespace daymark::evidence
