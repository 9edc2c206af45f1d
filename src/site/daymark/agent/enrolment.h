// Enrols a GPU under a charter. The GPU signs an answer, the maker and the owner approve it, and
// the order is logged and given to the GPU (docs/spec/orders.md).
#pragma once

#include <string>
#include <vector>

#include "daymark/authority/client/client.h"
#include "daymark/base/random.h"
#include "daymark/base/time.h"
#include "daymark/crypto/signer.h"
#include "daymark/governor/client.h"

namespace daymark::agent {

/// How the maker's voucher describes the GPU.
struct ChipLabel {
  std::string model;
  std::string serial;
};

struct EnrolmentSigners {
  crypto::Signer* maker = nullptr;       ///< Vouches for the GPU and its owner.
  crypto::Signer* owner = nullptr;       ///< Consents to the charter.
  std::vector<crypto::Signer*> parties;  ///< Enough parties for the quorum.
};

/// The governor, the authority and the clock that an enrolment uses.
struct EnrolmentPeers {
  governor::Client* chip = nullptr;
  const authority::AuthorityClient* authority = nullptr;
  Clock* clock = nullptr;
  Random* random = nullptr;
};

/// Returns the GPU's answer to a charter, for parties that sign on other machines. The answer stays
/// the same until someone begins another enrolment. Errors: errc::gov_enrolled, those of the
/// governor.
[[nodiscard]] Outcome<authority::Admission> ask_admission(governor::Client& chip,
                                                          const std::vector<Byte>& charter,
                                                          const ChipLabel& label);

/// Returns the key of the enrolled GPU. Errors: those of the signers, the authority and the
/// governor. If the GPU has accepted the order and only its receipt is undelivered, that is left to
/// the next agent.
[[nodiscard]] Outcome<crypto::PublicKey> enrol_chip(const EnrolmentPeers& peers,
                                                    const EnrolmentSigners& signers,
                                                    const ChipLabel& label);

}  // namespace daymark::agent
