// One host's part in an allocation: the cluster limit that its GPUs' licences set, and the GPUs'
// signatures for the allocation.
#pragma once

#include <span>
#include <vector>

#include "daymark/gate/cluster/quota_client.h"
#include "daymark/governor/client.h"

namespace daymark::cluster {

/// A summary of the status of several GPUs.
struct ChipSurvey {
  ClusterLimit bound;                        ///< The strictest of their limits.
  std::vector<governor::Client*> free = {};  ///< The GPUs that have no job.
  /// The public keys of the GPUs that a licence restricts.
  std::vector<crypto::PublicKey> licensed = {};  // NOLINT(readability-redundant-member-init)
};

/// A GPU in observe-only mode reports the limit of its upcoming licence. Fails if a governor does
/// not respond.
[[nodiscard]] Outcome<ChipSurvey> survey(std::span<governor::Client* const> chips);

/// An allocation, and the number of this host's GPUs that signed for it.
struct SignedAllocation {
  Allocation place;
  std::uint32_t signers = 0;
};

/// Opens or joins the job's allocation, and has `here` of these GPUs sign for the total of all
/// jobs. The GPUs are free again afterwards, and whoever starts work on them requests a permit for
/// its own program. A GPU is skipped if it has a job, has signed for another allocation, or only
/// signs for approved programs. If a GPU refuses, an allocation that this call opened is closed
/// again. Errors: those of QuotaClient::open and QuotaClient::sign, errc::gov_*.
[[nodiscard]] Outcome<SignedAllocation> open_with_chips(const QuotaClient& service,
                                                        AllocationRequest request,
                                                        std::uint32_t here,
                                                        std::span<governor::Client* const> chips);

}  // namespace daymark::cluster
