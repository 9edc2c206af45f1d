// A release that this host's chip lets open now.
#pragma once

#include <string>

#include "common/governor_access.h"
#include "seal/files.h"

#include "daymark/base/time.h"
#include "daymark/sealing/opening.h"

namespace daymark::cli {

/// Sealed data with the key that opens them. Only open_release makes one.
struct OpenedRelease {
  SealedFile sealed;
  sealing::OpenedGrant grant;
  crypto::ExchangePublicKey request;  ///< whose secret key is still there
};

/// Asks the chip, whose own clock and standing count. A request whose release is over loses its
/// key. Errors: those of open_sealed, verify_grant, read_request_key, socket_of and open_grant.
[[nodiscard]] Outcome<OpenedRelease> open_release(const std::string& sealed, ByteView grant,
                                                  const GovernorAccess& governor);

/// What is left of a release, whatever clock stops or sleeps meanwhile.
class ReleaseTime {
 public:
  /// `clock` outlives it.
  ReleaseTime(Clock& clock, Millis life);

  /// 0 or less once it is over. Also counts while the machine sleeps.
  [[nodiscard]] Millis left() const;

 private:
  Clock& clock_;
  Millis life_;
  TickMillis began_;
  TickMillis woke_;
};

}  // namespace daymark::cli
