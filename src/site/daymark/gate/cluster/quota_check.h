// Checks a job before it starts (gate/job_request.h), taking all other jobs at the site into
// account.
#pragma once

#include <span>

#include "daymark/gate/cluster/outage_tracker.h"
#include "daymark/gate/cluster/quota_client.h"
#include "daymark/gate/job_request.h"

namespace daymark::cluster {

/// Checks that this host's GPUs allow the job in addition to all jobs that have an allocation. A
/// host without GPUs uses the limit that other hosts reported within the last hour. Nothing is
/// reserved. Errors: errc::pod_sum; those of ask_chips; errc::pod_silent if a licence restricts the
/// GPUs and the service has been failing for longer than `outage` tolerates. If `outage` is null,
/// no failure is tolerated.
[[nodiscard]] Outcome<void> check_against_quota(const gate::JobRequest& request,
                                                std::span<const gate::LocalGovernor> chips,
                                                const QuotaClient& service,
                                                const OutageTracker* outage = nullptr);

// Names from version 0.2.
[[nodiscard]] inline Outcome<void> ask_with_pods(const gate::JobRequest& request,
                                                 std::span<const gate::LocalGovernor> chips,
                                                 const QuotaClient& service,
                                                 const OutageTracker* outage = nullptr) {
  return check_against_quota(request, chips, service, outage);
}

}  // namespace daymark::cluster
