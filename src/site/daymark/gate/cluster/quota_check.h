// The question before a job starts (question.h), with all other jobs of the site counted in.
#pragma once

#include <span>

#include "daymark/gate/cluster/outage_tracker.h"
#include "daymark/gate/cluster/quota_client.h"
#include "daymark/gate/job_request.h"

namespace daymark::cluster {

/// Whether the chips here allow the job beside all others that have a pod. A host without chips
/// goes by what other hosts said within the last hour. Reserves nothing. Errors: errc::pod_sum;
/// those of ask_chips; errc::pod_silent where a licence limits the chips and the register has
/// failed for longer than `outage` tolerates, or at all where that is null.
[[nodiscard]] Outcome<void> ask_with_pods(const gate::JobRequest& question,
                                          std::span<const gate::LocalGovernor> chips,
                                          const QuotaClient& pods,
                                          const OutageTracker* outage = nullptr);

}  // namespace daymark::cluster
