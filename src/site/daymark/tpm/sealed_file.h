// The format of chip.tpm, which contains a governor's key, sealed to a TPM.
//
//   file   = [2, PCRs, public area, private area, counter index, attestation template, grace]
//   grace  = [] or [last reset, policy digest of the PCRs]                  (SealGrace in tpm.h)
//   sealed = key seed (32 bytes) || counter base (8 bytes, big-endian)
//
// A file with the first template and no grace is written as [1, …] with only the first five fields,
// as earlier releases wrote it.
#pragma once

#include <vector>

#include "daymark/crypto/ports.h"
#include "daymark/tpm/tpm.h"

namespace daymark::tpm {

inline constexpr std::size_t sealed_file_max = 2048;

struct SealedFile {
  Sealed key;
  std::uint32_t index = 0;
  AttestationTemplate attestation = AttestationTemplate::lockout;
};

[[nodiscard]] std::vector<Byte> print_sealed_file(const SealedFile& file);
/// Errors: errc::tpm_sealed_malformed.
[[nodiscard]] Result<SealedFile> parse_sealed_file(ByteView encoded);

/// These are sealed together, so that neither can be replaced without the other.
struct SealedSecrets {
  crypto::SecretKey chip;
  std::uint64_t base = 0;  ///< The value of the NV counter when the governor's counter was 0.
};

[[nodiscard]] ByteArray<40> join_secrets(const SealedSecrets& secrets);
/// Errors: errc::tpm_sealed_malformed.
[[nodiscard]] Result<SealedSecrets> split_secrets(ByteView bytes);

/// The key of the NV counter that belongs to `chip`.
[[nodiscard]] CounterKey counter_key(std::uint32_t index, const crypto::SecretKey& chip);

}  // namespace daymark::tpm
