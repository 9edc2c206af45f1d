// Makes a credential for a TPM in software (TPM 2.0 Library, part 1 §24). Only the TPM with the
// endorsement key can recover the secret, and only if it also has the named key.
#pragma once

#include <vector>

#include "daymark/base/random.h"
#include "daymark/evidence/tpm/tpm_structures.h"

namespace daymark::evidence {

/// Contents of TPM2B_ID_OBJECT and TPM2B_ENCRYPTED_SECRET.
struct TpmCredential {
  std::vector<Byte> blob;
  std::vector<Byte> seed;
};

/// Largest contents of both.
inline constexpr std::size_t credential_blob_max = 128;
inline constexpr std::size_t credential_seed_max = 256;

/// Returns the deterministic part of a credential. Errors: errc::tpm_key_kind if OpenSSL fails.
[[nodiscard]] Result<std::vector<Byte>> tpm_credential_blob(const Digest& seed, const TpmName& name,
                                                            const Digest& secret);

/// As make_tpm_credential with a seed that the caller drew, and may disclose later.
[[nodiscard]] Result<TpmCredential> make_tpm_credential_from(ByteView endorsement,
                                                             const TpmName& name,
                                                             const Digest& secret,
                                                             const Digest& seed);

/// Makes a credential for the object `name` in the TPM of `endorsement` (a TPMT_PUBLIC). The
/// padding of RSA-OAEP comes from the library's own randomness. Errors: those of
/// parse_endorsement_public, errc::tpm_key_kind for a modulus that can't be encrypted to.
[[nodiscard]] Result<TpmCredential> make_tpm_credential(ByteView endorsement, const TpmName& name,
                                                        const Digest& secret, Random& random);

}  // namespace daymark::evidence
