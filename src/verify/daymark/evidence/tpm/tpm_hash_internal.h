// Digests by TPM_ALG_ID.
#pragma once

#include <span>
#include <vector>

#include <openssl/evp.h>

#include "daymark/base/bytes.h"

namespace daymark::evidence {

/// OpenSSL's hash; null for one that is not known here. Owned by the library.
[[nodiscard]] const EVP_MD* tpm_hash(std::uint16_t algorithm);

/// Hashes the concatenated parts. The result is empty for an unsupported algorithm.
[[nodiscard]] std::vector<Byte> tpm_digest(std::uint16_t algorithm,
                                           std::span<const ByteView> parts);

}  // namespace daymark::evidence
