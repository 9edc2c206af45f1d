// A session with a TPM 2.0 (tpm2-tss, ESAPI).
//
//   DAYMARK_TRY(tpm::Tpm tpm, tpm::Tpm::open("device:/dev/tpmrm0"));
//   DAYMARK_TRY(const evidence::TpmSigned quote, tpm.quote(pcrs, nonce));
//
// All keys are primary keys that are derived from the TPM's seeds at every use, so nothing stays
// loaded or has to be stored. The endorsement key uses the TCG template L-1 (RSA 2048), and the
// attestation key (evidence/tpm/tpm_structures.h) is in the endorsement hierarchy. The owner and
// endorsement hierarchies must have no password. The `evidence` library verifies what is signed
// here.
//
// Unless stated otherwise, errors are errc::tpm_refused with the TPM's response. Not thread-safe.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/evidence/tpm/tpm_credential.h"
#include "daymark/evidence/tpm/tpm_statement.h"

namespace daymark::tpm {

/// An NV counter, and the secret that is needed to advance it.
struct CounterKey {
  std::uint32_t index = 0;
  Digest secret{};
};

/// The TPMA_OBJECT of the attestation key. The TPM derives the key from it, so each value gives a
/// different key.
enum class AttestationTemplate : std::uint32_t {
  lockout = 0x00050072,     ///< Each power failure counts as a failed password guess.
  no_lockout = 0x00050472,  ///< With noDA, so the TPM's lockout does not concern it.
};

/// An alternative way to unseal a secret. The PCRs are ignored as long as the TPM's reset count is
/// at most `last_reset`.
struct SealGrace {
  std::uint32_t last_reset = 0;
  Digest pcr_policy{};  ///< The policy digest of the PCRs to which the secret is sealed.
};

/// The contents of TPM2B_PUBLIC and TPM2B_PRIVATE. Only the TPM that sealed the secret can unseal
/// it, and only while its PCRs are unchanged.
struct Sealed {
  evidence::PcrMask pcrs = 0;
  std::vector<Byte> public_area;
  std::vector<Byte> private_area;
  std::optional<SealGrace> grace = std::nullopt;
};

inline constexpr std::size_t sealed_secret_max = 128;

class Tpm {
 public:
  /// `tcti` is "swtpm:…" or "device:…" (tpm2-tss TCTI strings; others would load any library).
  /// Errors: errc::tpm_tcti, errc::tpm_library, errc::tpm_unreachable.
  [[nodiscard]] static Outcome<Tpm> open(const std::string& tcti);

  Tpm(Tpm&&) noexcept;
  Tpm& operator=(Tpm&&) noexcept;
  Tpm(const Tpm&) = delete;
  Tpm& operator=(const Tpm&) = delete;
  ~Tpm();

  /// Selects the attestation key that signs from now on. The default is
  /// AttestationTemplate::no_lockout.
  void choose_attestation(AttestationTemplate shape);

  /// The number of resets since the TPM was last cleared. Each boot adds at least one.
  [[nodiscard]] Outcome<std::uint32_t> resets();

  /// Returns the DER certificate that the maker stored at NV index 0x01c00002, or an empty vector.
  [[nodiscard]] Outcome<std::vector<Byte>> endorsement_certificate();
  /// Returns a TPMT_PUBLIC.
  [[nodiscard]] Outcome<std::vector<Byte>> endorsement_public();
  [[nodiscard]] Outcome<std::vector<Byte>> attestation_public();

  /// Values of the SHA-256 bank, lowest PCR first. Errors: errc::tpm_bank_missing.
  [[nodiscard]] Outcome<std::vector<Digest>> read_pcrs(evidence::PcrMask pcrs);
  /// Signed by the attestation key; `nonce` has at most 32 bytes.
  [[nodiscard]] Outcome<evidence::TpmSigned> quote(evidence::PcrMask pcrs, ByteView nonce);
  /// Opens a credential that was made for this TPM and its attestation key.
  /// Errors: errc::tpm_credential_refused.
  [[nodiscard]] Outcome<std::vector<Byte>> activate(const evidence::TpmCredential& credential);

  /// Defines the counter and advances it once. It begins above every counter that this TPM ever
  /// had (part 1 §37.2.4). Errors: errc::tpm_counter_taken.
  [[nodiscard]] Outcome<void> define_counter(const CounterKey& counter);
  /// Errors of this and the following functions: errc::tpm_counter_missing if the index is
  /// undefined.
  [[nodiscard]] Outcome<std::uint64_t> read_counter(const CounterKey& counter);
  /// Retries for up to six seconds if the TPM limits the rate of NV writes (TPM_RC_NV_RATE).
  [[nodiscard]] Outcome<void> advance_counter(const CounterKey& counter);
  [[nodiscard]] Outcome<evidence::TpmSigned> certify_counter(const CounterKey& counter,
                                                             ByteView nonce);
  [[nodiscard]] Outcome<void> remove_counter(const CounterKey& counter);

  /// Seals `secret` to this TPM and to the present values of `pcrs`. With `last_reset`, any values
  /// are accepted until then (SealGrace). `secret` has at most sealed_secret_max bytes. Errors:
  /// errc::tpm_bank_missing.
  [[nodiscard]] Outcome<Sealed> seal(ByteView secret, evidence::PcrMask pcrs,
                                     std::optional<std::uint32_t> last_reset = std::nullopt);
  /// Errors: errc::tpm_sealed_malformed, errc::tpm_unsealed_not.
  [[nodiscard]] Outcome<std::vector<Byte>> unseal(const Sealed& sealed);

 private:
  struct Context;

  explicit Tpm(std::unique_ptr<Context> context);

  std::unique_ptr<Context> context_;
};

}  // namespace daymark::tpm
