// Seals a GPU's key to the machine's boot state, unseals it at each start, and seals it again when
// the boot state changes.
//
// PCR 7 changes with every update of dbx, shim or the Secure Boot keys, and a key that is sealed
// only to it is then lost. Before such an update, the key can therefore be sealed with a SealGrace,
// either for the next boots or permanently in a spare file that is kept elsewhere. A start that
// finds a used grace seals the key to the PCRs alone again.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/tpm/sealed_file.h"

namespace daymark::tpm {

/// The key is sealed to PCR 7, the Secure Boot policy. The other PCRs change with every update.
inline constexpr evidence::PcrMask sealed_pcrs = 0x80;
/// The number of TPM resets for which a grace lasts. Firmware and shim may reset the machine
/// several times during an update.
inline constexpr std::uint32_t grace_resets = 5;

/// A GPU's secrets, and the settings that stay the same each time they are sealed.
struct ChipKey {
  SealedSecrets secrets;
  std::uint32_t index = 0;  ///< The NV index of its counter.
  AttestationTemplate attestation = AttestationTemplate::no_lockout;
};

enum class SealSpan {
  this_boot,   ///< It opens while PCR 7 is unchanged.
  next_boots,  ///< It also opens in any boot state for grace_resets resets of the TPM.
  spare,       ///< It opens in any boot state of this TPM, without a time limit.
};

/// Returns the content of a sealed file. Errors: those of Tpm::seal.
[[nodiscard]] Outcome<std::vector<Byte>> seal_chip_key(Tpm& tpm, const ChipKey& key, SealSpan span);

/// Seals the key again. The file at `path` is replaced only after the TPM has unsealed the new
/// content. Errors: those of seal_chip_key and Tpm::unseal, errc::file_not_written.
[[nodiscard]] Outcome<void> reseal_chip_key(Tpm& tpm, const ChipKey& key, SealSpan span,
                                            const std::string& path);

/// Unseals the file at `path`. If a boot has used its grace, or it was sealed without a SHA-256
/// bank, it is sealed again to the present PCRs. Errors: those of Tpm::unseal and reseal_chip_key,
/// errc::tpm_sealed_malformed, errc::file_not_read.
[[nodiscard]] Outcome<ChipKey> open_chip_key(Tpm& tpm, const std::string& path);

}  // namespace daymark::tpm
