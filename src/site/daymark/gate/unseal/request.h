// The host's side of a key release. It generates a one-time key, builds a request in which a GPU's
// governor attests that key, and then opens the grant and decrypts the data.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/random.h"
#include "daymark/base/time.h"
#include "daymark/crypto/ports.h"
#include "daymark/governor/client.h"
#include "daymark/sealing/encrypt.h"
#include "daymark/sealing/opening.h"
#include "daymark/sealing/release_log.h"
#include "daymark/sealing/sealed_file.h"

namespace daymark::unseal {

/// Stores the one-time key of each request until its grant is opened. The directory has mode 0700,
/// and one file of mode 0600 per key.
class RequestKeys {
 public:
  explicit RequestKeys(std::string directory) : directory_(std::move(directory)) {}

  /// Stores a new secret key and returns its public key. Errors: errc::file_not_written.
  [[nodiscard]] Outcome<crypto::ExchangePublicKey> create(Random& random) const;

  /// Errors: errc::grant_key if the key is not stored here, errc::secret_exposed,
  /// errc::key_invalid.
  [[nodiscard]] Outcome<crypto::ExchangeSecretKey> read(const crypto::ExchangePublicKey& key) const;

  /// Overwrites and removes the secret key, if it exists.
  void erase(const crypto::ExchangePublicKey& key) const;

 private:
  [[nodiscard]] std::string file_of(const crypto::ExchangePublicKey& key) const;

  std::string directory_;
};

/// Returns a bundle of the chip's history that ends with `attestation`.
using FetchHistory = std::function<Outcome<std::vector<Byte>>(
    const ChipId& chip, const std::vector<Byte>& attestation)>;

struct RequestInputs {
  governor::Transport governor;
  FetchHistory history;         ///< Called only if the policy names a charter.
  std::vector<Byte> challenge;  ///< The owner's nonce, if there is one.
  /// The maker's record of the host's TPM. If it is given, the TPM also attests the request.
  std::optional<std::vector<Byte>> tpm_enrolment;
};

/// A request whose secret key is stored until the grant arrives.
struct PendingRequest {
  std::vector<Byte> file;
  crypto::ExchangePublicKey key;
};

/// Errors: those of the governor, of `inputs.history` and of RequestKeys::create. After an error no
/// key is left behind.
[[nodiscard]] Outcome<PendingRequest> make_request(const sealing::FoundHeader& sealed,
                                                   const RequestInputs& inputs,
                                                   const RequestKeys& keys, Random& random);

/// Evaluates a request against the policy in the sealed data. The owner may use another policy, so
/// this is only a prediction. Errors: those of sealing::judge_request.
[[nodiscard]] Outcome<void> predict_answer(ByteView request, const sealing::FoundHeader& sealed,
                                           const sealing::ZoneOf& zones, UnixMillis now);

// Opens a grant with the governor of the GPU that it names, and decrypts the data.

/// Sealed data together with the key that decrypts it.
struct OpenedRelease {
  sealing::SealedFile sealed;
  sealing::OpenedGrant grant;
  crypto::ExchangePublicKey request_key;  ///< Its secret key is still stored.
};

/// Connects to the governor of the chip that a grant was issued to.
using ConnectToChip = std::function<Outcome<governor::Transport>(const ChipId& chip)>;

/// Asks the governor for a fresh attestation, because its clock and state decide whether the grant
/// is still valid. If the release has expired, the request's key is erased. Errors: those of
/// open_sealed, verify_grant, RequestKeys::read, `connect` and open_grant.
[[nodiscard]] Outcome<OpenedRelease> open_release(const std::string& sealed_file, ByteView grant,
                                                  const RequestKeys& keys,
                                                  const ConnectToChip& connect, Random& random);

/// Counts down the lifetime of a release. Time that the machine spends suspended counts too.
class ReleaseTimer {
 public:
  /// `clock` must outlive the timer.
  ReleaseTimer(Clock& clock, Millis life);

  /// Zero or negative once the release has expired.
  [[nodiscard]] Millis left() const;

 private:
  Clock& clock_;
  Millis life_;
  TickMillis start_;
  TickMillis start_since_boot_;
};

/// Decrypts the data to `target`, which must not exist. After an error, part of it may remain.
/// `progress` is called before each piece. Errors: those of sealing::unpack and of `progress`.
[[nodiscard]] Outcome<sealing::ContentCount> decrypt(const OpenedRelease& opened,
                                                     const std::string& target,
                                                     const sealing::ReportProgress& progress);

}  // namespace daymark::unseal
