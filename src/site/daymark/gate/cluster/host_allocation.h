// The chips of one host in a pod: what their licences allow together, and their signatures for it.
#pragma once

#include <span>
#include <vector>

#include "daymark/gate/cluster/quota_client.h"
#include "daymark/governor/client.h"

namespace daymark::cluster {

/// What several chips say.
struct ChipSurvey {
  ClusterLimit bound;                        ///< what all of them allow
  std::vector<governor::Client*> free = {};  ///< those that no job has
  /// The keys of those that a licence limits.
  std::vector<crypto::PublicKey> licensed = {};  // NOLINT(readability-redundant-member-init)
};

/// A chip that only observes says what its next terms would allow. Errors: a governor's silence.
[[nodiscard]] Outcome<ChipSurvey> survey(std::span<governor::Client* const> chips);

/// A pod, and how many chips of this host signed for it.
struct SignedAllocation {
  Allocation place;
  std::uint32_t signers = 0;
};

/// Opens the job's pod, or takes part in it, and lets `here` of these chips sign for the sum of all
/// jobs. They are free again then: whoever starts work on them asks for the permit of its own
/// program. A chip that has a job or signed for another pod is passed over, as is one that wants to
/// know the program first.
/// Where one refuses, the pod that this call opened is closed. Errors: those of PodClient::open and
/// sign; errc::gov_*.
[[nodiscard]] Outcome<SignedAllocation> open_with_chips(const QuotaClient& pods,
                                                        AllocationRequest wish, std::uint32_t here,
                                                        std::span<governor::Client* const> chips);

}  // namespace daymark::cluster
