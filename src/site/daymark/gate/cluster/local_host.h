// The checks that this machine's gates make. They combine the GPUs of the installation in `home`
// with the cluster quota service that is configured there (quota_settings.h).
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/gate/cluster/host_allocation.h"
#include "daymark/gate/cluster/rank_checker.h"
#include "daymark/gate/job_request.h"

namespace daymark::cluster {

/// A card is listed once for each of its dies or partitions, because schedulers count those.
/// Errors: those of read_context, errc::usage_wrong if there is no installation.
[[nodiscard]] Outcome<std::vector<gate::LocalGovernor>> local_governors(const std::string& home);

/// The check that every gate makes before a job starts. It queries this machine's GPUs and, if one
/// is configured, the quota service. A head node with a quota service needs no installation. The
/// request counts dies or partitions, as schedulers do, and its size is converted to cards. A
/// machine without GPUs cannot convert it. During an emergency opening, every job may start on this
/// machine. The check is thread-safe. Errors: those of local_governors and read_quota_settings.
[[nodiscard]] Outcome<gate::JobCheck> local_job_check(const std::string& home,
                                                      std::shared_ptr<Clock> clock);

/// Clients for the governors whose GPUs are present. Not thread-safe.
class LocalGpus {
 public:
  /// The list is empty if there is no installation. Errors: those of read_context.
  [[nodiscard]] static Outcome<LocalGpus> open(const std::string& home);

  [[nodiscard]] const std::vector<governor::Client*>& list() const { return list_; }

 private:
  std::vector<std::unique_ptr<governor::Client>> clients_;
  std::vector<governor::Client*> list_;
};

/// Opens or joins a job's allocation (`daymark allocation open`). `here` of this machine's GPUs
/// sign for it, by default as many as possible. Returns nothing if the configured service is down
/// and the job may start without an allocation (PROTOCOL §12.5). Errors: those of
/// configured_or_local_client, open_with_chips and local_job_check's check.
[[nodiscard]] Outcome<std::optional<SignedAllocation>> request_allocation(
    const std::string& home, const AllocationRequest& request, std::optional<std::uint32_t> here,
    const std::shared_ptr<Clock>& clock);

/// True if an error from request_allocation is a refusal by the GPUs or the quota service, and
/// false if the request was malformed or could not be checked.
[[nodiscard]] bool is_allocation_refusal(Errc code);

/// Counts the GPUs or ranks of this machine's running jobs against the limit. Not thread-safe.
class JobCounter {
 public:
  /// `source` is "gate" or "nccl" (see JobRanks::set). `clock` must outlive the counter. Errors:
  /// those of configured_client and LocalGpus::open.
  [[nodiscard]] static Outcome<std::unique_ptr<JobCounter>> open(const std::string& home,
                                                                 const std::string& source,
                                                                 Clock& clock);

  [[nodiscard]] bool has_quota_service() const { return service_.has_value(); }

  [[nodiscard]] bool has_gpus() const { return !gpus_.list().empty(); }

  /// See RankChecker::take.
  [[nodiscard]] Outcome<void> count(const std::string& job, const HostRanks& ranks) {
    return checker_.take(job, ranks);
  }

  /// See RankChecker::repeat.
  void repeat() { checker_.repeat(); }

 private:
  JobCounter(const std::string& home, const std::string& source, std::optional<QuotaClient> service,
             LocalGpus gpus, Clock& clock);

  std::optional<QuotaClient> service_;
  LocalGpus gpus_;
  RankChecker checker_;
};

/// The job of a process according to its cgroup, under the same name that the device gate uses.
/// Returns an empty string for the job that this process is in, because a container around the rank
/// listener does not identify a job. `proc` is the mount point of /proc.
[[nodiscard]] std::string job_of_peer(int pid, const std::string& proc = "/proc");

}  // namespace daymark::cluster
