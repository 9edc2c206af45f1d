// Checks a workload against the limits of the whole fleet. The scheduler has not chosen its nodes
// yet, so the state of the machine that makes the check must not decide it (PROTOCOL §12.5).
#pragma once

#include <functional>
#include <mutex>
#include <optional>
#include <stop_token>
#include <string>

#include "daymark/authority/licences/licence_limits.h"
#include "daymark/gate/cluster/quota_service.h"
#include "daymark/gate/job_request.h"

namespace daymark::kubernetes {

/// Where limits come from. A function is empty if this machine has no such source.
struct LimitSources {
  /// Fails with errc::admission_node_only if the authority will never answer this machine.
  std::function<Outcome<authority::FleetLimits>()> authority = {};
  /// The largest limits among this machine's own GPUs.
  std::function<Outcome<authority::FleetLimits>()> node = {};
  /// The GPUs that jobs other than `job` are using.
  std::function<Outcome<cluster::ClusterUsage>(const std::string& job)> quota = {};
  /// True if the authority is this machine's own and listens only on loopback. A pod can't reach
  /// it, but neither can another host, so this machine's GPUs are the fleet.
  bool is_single_machine = false;
};

/// The sources of the installation in `home`. `credential_file` replaces the installation's
/// credential unless it is empty. A head node needs only a quota service. Errors: those of
/// local_governors and read_quota_settings.
[[nodiscard]] Outcome<LimitSources> limit_sources(const std::string& home,
                                                  const std::string& credential_file);

/// Answers from the last refresh, so that an admitted workload never waits for another service.
/// Thread-safe if the sources are.
class FleetCheck {
 public:
  explicit FleetCheck(LimitSources sources) : sources_(std::move(sources)) {}

  /// Queries all sources, and logs when the limits become known or unknown.
  void refresh();

  /// Refreshes every two seconds until `stop` is requested.
  void keep_fresh(const std::stop_token& stop);

  /// Errors: errc::admission_no_limits, with the cause as its detail.
  [[nodiscard]] Outcome<void> ready() const;

  /// Errors: errc::gov_cluster if no licence in the fleet allows the job; errc::pod_sum if it does
  /// not fit beside the other jobs; errc::admission_node_only if only this machine's licence is
  /// known and it is too small; those of `ready`, which are not refusals.
  [[nodiscard]] Outcome<void> check(const gate::JobRequest& request) const;

  /// Fails with errc::gov_cluster if the fleet is in observe-only mode and its next licences will
  /// refuse the job.
  [[nodiscard]] Outcome<void> foresee(const gate::JobRequest& request) const;

 private:
  struct Limits {
    authority::FleetLimits fleet;
    Errc refusal{};  ///< The error for a job above `fleet.cluster_max`.
    std::uint32_t others = 0;
  };

  [[nodiscard]] Outcome<Limits> licence_limits() const;
  [[nodiscard]] Outcome<Limits> query() const;
  [[nodiscard]] Outcome<Limits> current() const;

  LimitSources sources_;
  mutable std::mutex mutex_;
  std::optional<Outcome<Limits>> limits_;  ///< Empty until the first refresh ends.
};

}  // namespace daymark::kubernetes
