// Runs a governor on the host, with files in place of flash and the machine's clock as its tick.
//
// Its level is L1, because root can read its key, restore old files and control its tick. With a
// TPM (tpm/port.h) it is L2: the key is sealed, the counter is in the TPM, and the host also
// answers the requests in tpm/exchange.h. The core is the same, and root can still read the key
// while it runs.
//
// The only connections that it opens are to beacons, when it is asked to run a session
// (burst_message.h).
//
//   FOLDER/chip.key  FOLDER/chip.pub   made at the first start, 0600; never replaced
//   FOLDER/chip.tpm                    instead of both, with a TPM; sealed again around updates
//   FOLDER/slot-*, counter, lock       governor/host_storage.h; no counter with a TPM
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/base/time.h"
#include "daymark/crypto/ports.h"
#include "daymark/governor/client.h"
#include "daymark/ledger/record.h"
#include "daymark/tpm/port.h"

namespace daymark::agent {

/// The settings of a governor.
struct GovernorGround {
  std::string folder;
  crypto::PublicKey maker;        ///< The key whose vouchers are accepted for enrolment.
  ledger::Peak peak;              ///< The peak performance of its GPU.
  std::optional<Digest> program;  ///< The result of own_program(), if it is already known.
  std::string tcti;               ///< The TCTI of its TPM, or empty if it has none.
  std::uint32_t counter_index = tpm::default_counter_index;  ///< Its counter's NV index.
};

/// Returns the digest of the running program, which attestations state. Whoever controls the host
/// can forge it (L1). Errors: errc::file_not_read.
[[nodiscard]] Outcome<Digest> own_program();

/// Owns the key, the storage and the governor. Thread-safe; it handles one request at a time.
class GovernorHost {
 public:
  /// Loads or creates the GPU's key and opens its state. `clock` and `random` must outlive it.
  /// Errors: those of FileStorage::open, Governor::start, key files and Port::open;
  /// errc::agent_key_kept if the directory has a sealed key but no TPM is given, or the reverse.
  [[nodiscard]] static Outcome<GovernorHost> open(const GovernorGround& ground, Clock& clock,
                                                  Random& random);

  GovernorHost(GovernorHost&&) noexcept;
  GovernorHost& operator=(GovernorHost&&) noexcept;
  GovernorHost(const GovernorHost&) = delete;
  GovernorHost& operator=(const GovernorHost&) = delete;
  ~GovernorHost();

  /// Returns the response to one request, which is empty if it could not be encoded.
  [[nodiscard]] std::vector<Byte> answer(ByteView request);

  /// Lets the governor check the time, and restarts it after a failed save. Call it every second.
  void advance();

  /// Sets the key whose vouchers count for enrolment, and restarts the governor if it differs.
  /// Errors: those of Governor::start.
  [[nodiscard]] Outcome<void> set_maker(const crypto::PublicKey& maker);

  /// Returns an in-process transport to the governor. This object must outlive it, but may be
  /// moved.
  [[nodiscard]] governor::Transport transport();

  [[nodiscard]] const crypto::PublicKey& chip_key() const;

  /// The TPM's name from its certificate, such as "software TPM of …". It is empty without a TPM.
  [[nodiscard]] const std::string& tpm_name() const;

  /// The level that it attests: L1, or L2 with a TPM that has an endorsement certificate.
  [[nodiscard]] Level level() const;

 private:
  struct Core;
  explicit GovernorHost(std::unique_ptr<Core> core);

  std::unique_ptr<Core> core_;
};

}  // namespace daymark::agent
