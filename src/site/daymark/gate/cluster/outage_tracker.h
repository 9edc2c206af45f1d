// Tracks how long a host has been unable to use the cluster quota service (PROTOCOL §12.5).
#pragma once

#include <span>
#include <string>
#include <utility>

#include "daymark/base/failure.h"
#include "daymark/base/time.h"
#include "daymark/governor/client.h"

namespace daymark::cluster {

/// True if the error is the service's decision about the job. Any other error, such as a revoked
/// credential or a full disk, is a failure of the service and not a refusal.
[[nodiscard]] bool is_quota_decision(Errc code);

/// A failing service has not refused the job, so the host decides using its own GPUs. It does this
/// only for the notice period, because otherwise stopping the service would remove the limit. All
/// gates on the host share one file that holds the start of the outage. Each outage is also
/// recorded in FILE.log.
class OutageTracker {
 public:
  /// `clock` must outlive the tracker.
  OutageTracker(std::string file, Clock& clock) : file_(std::move(file)), clock_(&clock) {}

  /// Records a failure. The time and the notice period come from the first GPU that has a charter,
  /// so that a wrong host clock can't shorten the period. Errors: errc::pod_silent once the period
  /// is over.
  [[nodiscard]] Outcome<void> tolerate(const Failure& why,
                                       std::span<governor::Client* const> chips) const;

  /// Records that the service is responding.
  void end() const;

 private:
  void record(const std::string& line) const;

  std::string file_;
  Clock* clock_;
};

// Names from version 0.2.
[[nodiscard]] inline bool is_pod_verdict(Errc code) {
  return is_quota_decision(code);
}

}  // namespace daymark::cluster
