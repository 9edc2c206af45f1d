// Opens a grant with the governor of the GPU that it names, and decrypts the data.
#pragma once

#include <functional>
#include <string>

#include "daymark/base/time.h"
#include "daymark/gate/unseal/request.h"
#include "daymark/governor/client.h"
#include "daymark/sealing/encrypt.h"
#include "daymark/sealing/opening.h"
#include "daymark/sealing/sealed_file.h"

namespace daymark::unseal {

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
