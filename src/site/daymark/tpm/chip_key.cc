#include "daymark/tpm/chip_key.h"

#include "daymark/base/file.h"
#include "daymark/tpm/errors.h"

namespace daymark::tpm {

namespace {

Outcome<std::optional<std::uint32_t>> last_reset_of(Tpm& tpm, SealSpan span) {
  if (span == SealSpan::this_boot) return std::nullopt;
  if (span == SealSpan::spare) return std::optional<std::uint32_t>(UINT32_MAX);
  DAYMARK_TRY(const std::uint32_t now, tpm.resets());
  return std::optional(now + grace_resets);
}

Outcome<SealedSecrets> unseal_secrets(Tpm& tpm, const Sealed& sealed, const std::string& path) {
  DAYMARK_TRY(std::vector<Byte> bytes, tpm.unseal(sealed));
  auto secrets = about(split_secrets(bytes), path);
  crypto::erase(bytes);
  return secrets;
}

struct OpenedFile {
  SealedSecrets secrets;
  bool unbound = false;  ///< Sealed to no PCRs, which a TPM without the bank does.
};

Outcome<OpenedFile> open_file(Tpm& tpm, const Sealed& sealed, const std::string& path) {
  auto secrets = unseal_secrets(tpm, sealed, path);
  if (secrets) return OpenedFile{*secrets, false};
  if (secrets.error().error.code != errc::tpm_unsealed_not) {
    return std::unexpected(std::move(secrets.error()));
  }
  Sealed unbound = sealed;
  unbound.pcrs = 0;
  const auto others = unseal_secrets(tpm, unbound, path);
  if (others) return OpenedFile{*others, true};
  return refuse(errc::tpm_unsealed_not, path,
                "restore the previous boot configuration, or replace this file with the spare "
                "written by `daymark gpu reseal --recovery-file` (" +
                    secrets.error().detail + ")");
}

/// Whether the machine has booted since the grace was granted. A spare file does not wait for a
/// boot.
Outcome<bool> is_grace_used(Tpm& tpm, const std::optional<SealGrace>& grace) {
  if (!grace) return false;
  DAYMARK_TRY(const std::uint32_t now, tpm.resets());
  return now != grace->last_reset - grace_resets;
}

}  // namespace

Outcome<std::vector<Byte>> seal_chip_key(Tpm& tpm, const ChipKey& key, SealSpan span) {
  DAYMARK_TRY(const auto last_reset, last_reset_of(tpm, span));
  ByteArray<40> joined = join_secrets(key.secrets);
  Outcome<Sealed> sealed = tpm.seal(joined, sealed_pcrs, last_reset);
  crypto::erase(joined);
  if (!sealed) return std::unexpected(std::move(sealed.error()));
  return print_sealed_file({*std::move(sealed), key.index, key.attestation});
}

Outcome<void> reseal_chip_key(Tpm& tpm, const ChipKey& key, SealSpan span,
                              const std::string& path) {
  DAYMARK_TRY(const std::vector<Byte> fresh, seal_chip_key(tpm, key, span));
  DAYMARK_TRY(const SealedFile file, about(parse_sealed_file(fresh), path));
  DAYMARK_TRY(SealedSecrets again, unseal_secrets(tpm, file.key, path));
  const bool same = crypto::equal_secret(again.chip.seed, key.secrets.chip.seed);
  crypto::erase(again.chip.seed);
  if (!same)
    return refuse(errc::tpm_refused, "Unseal", "the unsealed data differs from what was sealed");
  return write_file(path, fresh, FileMode::secret);
}

Outcome<ChipKey> open_chip_key(Tpm& tpm, const std::string& path) {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_secret(path, sealed_file_max));
  DAYMARK_TRY(const SealedFile file, about(parse_sealed_file(bytes), path));
  DAYMARK_TRY(OpenedFile opened, open_file(tpm, file.key, path));
  ChipKey out{opened.secrets, file.index, file.attestation};
  crypto::erase(opened.secrets.chip.seed);
  DAYMARK_TRY(const bool used, is_grace_used(tpm, file.key.grace));
  if (opened.unbound || used) {
    DAYMARK_CHECK(reseal_chip_key(tpm, out, SealSpan::this_boot, path));
  }
  return out;
}

}  // namespace daymark::tpm
