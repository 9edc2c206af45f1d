// Brings a chip under a charter: the chip answers, maker and owner agree, the order is logged and
// handed to the chip (docs/spec/orders.md).
#pragma once

#include <string>
#include <vector>

#include "daymark/authority/client/client.h"
#include "daymark/base/random.h"
#include "daymark/base/time.h"
#include "daymark/crypto/signer.h"
#include "daymark/governor/client.h"

namespace daymark::agent {

/// What the maker's voucher says of the chip.
struct ChipLabel {
  std::string model;
  std::string serial;
};

struct EnrolmentSigners {
  crypto::Signer* maker = nullptr;       ///< vouches for chip and owner
  crypto::Signer* owner = nullptr;       ///< consents to the charter
  std::vector<crypto::Signer*> parties;  ///< the quorum's
};

/// Where the chip and the log are, and by which clock.
struct EnrolmentPeers {
  governor::Client* chip = nullptr;
  const authority::AuthorityClient* authority = nullptr;
  Clock* clock = nullptr;
  Random* random = nullptr;
};

/// What the chip says to a charter, for parties that are elsewhere. The same as long as nobody else
/// begins its enrolment. Errors: errc::gov_enrolled, those of the governor.
[[nodiscard]] Outcome<authority::Admission> ask_admission(governor::Client& chip,
                                                          const std::vector<Byte>& charter,
                                                          const ChipLabel& label);

/// The enrolled chip's key. Errors: those of the signers, the authority and the chip; where the
/// chip has taken the order and only its receipt is on the way, the next agent's business.
[[nodiscard]] Outcome<crypto::PublicKey> enrol_chip(const EnrolmentPeers& peers,
                                                    const EnrolmentSigners& signers,
                                                    const ChipLabel& label);

}  // namespace daymark::agent
