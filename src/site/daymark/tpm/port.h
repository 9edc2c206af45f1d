// Connects a governor that runs on the host to a TPM, which seals its key, keeps its counter in NV
// and quotes its attestations. The core is the same as without a TPM.
//
// These TPMs have no Ed25519, so the GPU's key signs in this process. It is generated at the first
// start, sealed to the TPM and the boot state (PCR 7), and unsealed at every start. While the
// governor runs, the key is in memory, where root can read it (docs/design/threat-model.md).
//
//   FOLDER/chip.tpm   tpm/sealed_file.h: the key made at the first start, sealed again by
//   chip_key.h
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/random.h"
#include "daymark/evidence/tpm/tpm_binding.h"
#include "daymark/governor/ports.h"
#include "daymark/tpm/chip_key.h"

namespace daymark::tpm {

/// The default NV index of a new GPU's counter. It is in the range that the TCG's registry of
/// reserved handles (§2.2.2) assigns to no company.
inline constexpr std::uint32_t default_counter_index = 0x0180DA00;
/// The PCRs in a quote: the measurements of the firmware and boot loader, and the Secure Boot
/// policy.
inline constexpr evidence::PcrMask quoted_pcrs = 0xFF;

struct PortOptions {
  std::string tcti;
  std::string folder;
  std::uint32_t index = default_counter_index;
};

/// Not thread-safe.
class Port {
 public:
  /// Opens the TPM and unseals the key, or creates the key and the counter at the first start.
  /// Errors: those of Tpm::open, define_counter and open_chip_key; errc::tpm_bank_missing.
  [[nodiscard]] static Outcome<Port> open(const PortOptions& options, Random& random);

  Port(Port&&) noexcept = default;
  Port& operator=(Port&&) = delete;
  Port(const Port&) = delete;
  Port& operator=(const Port&) = delete;
  ~Port();

  [[nodiscard]] const crypto::SecretKey& chip() const { return key_.secrets.chip; }

  /// Queries the TPM for its identity.
  [[nodiscard]] Outcome<evidence::TpmIdentity> identity();

  /// Returns the governor's counter, which is the NV counter minus its base.
  [[nodiscard]] Outcome<std::uint64_t> counter();
  [[nodiscard]] Outcome<void> advance_counter();

  /// Returns a quote and a certified counter value that both commit to `attestation`.
  [[nodiscard]] Outcome<evidence::TpmAttested> bind(std::vector<Byte> attestation);

  [[nodiscard]] Outcome<Digest> activate(const evidence::TpmCredential& credential);

  /// Lets the key be unsealed in any boot state for the next grace_resets resets. The first start
  /// after such a boot seals it to the new state. Errors: those of reseal_chip_key.
  [[nodiscard]] Outcome<void> prepare_boot();

  /// Returns a sealed file to store elsewhere. If it is copied into the governor's directory, it
  /// opens the key in any boot state of this TPM.
  [[nodiscard]] Outcome<std::vector<Byte>> spare();

 private:
  Port(Tpm tpm, const ChipKey& key, std::string path);

  Tpm tpm_;
  ChipKey key_;
  CounterKey counter_;
  std::string path_;
};

/// Stores the slots in `slots` and the counter in the TPM. A directory that is restored from an
/// earlier day has numbers below the counter, so the journal refuses it. Both arguments must
/// outlive this object.
class CountedStorage final : public governor::Storage {
 public:
  CountedStorage(governor::Storage& slots, Port& port) : slots_(slots), port_(port) {}

  [[nodiscard]] Result<void> begin(unsigned index) override { return slots_.begin(index); }

  [[nodiscard]] Result<void> append(ByteView piece) override { return slots_.append(piece); }

  [[nodiscard]] ByteView appended() const override { return slots_.appended(); }

  [[nodiscard]] Result<void> finish(const Digest& seal) override { return slots_.finish(seal); }

  [[nodiscard]] Result<ByteView> load(unsigned index) override { return slots_.load(index); }

  [[nodiscard]] Result<std::uint64_t> counter() override;
  [[nodiscard]] Result<void> advance_counter() override;

 private:
  governor::Storage& slots_;
  Port& port_;
};

}  // namespace daymark::tpm
