// Finds the jobs that hold each GPU of this machine, and their shares of it.
//
// A job holds a GPU while the scheduler has assigned it (job_notes.h, JobEnds, PodAssignments) or
// `gate run` has claimed it (job_claims.h), even while the GPU is idle, because that is how
// schedulers account. If there is no such job, the jobs come from the cgroups of the processes that
// have the GPU open (job_names.h). All of this is self-reported by the host.
#pragma once

#include <deque>
#include <filesystem>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/mutex.h"
#include "daymark/base/time.h"
#include "daymark/node/job_finder.h"
#include "daymark/node/job_notes.h"
#include "daymark/node/job_shares.h"
#include "daymark/node/metrics.h"

namespace daymark::node {

// Notices that a job has ended although its record is still there, as after a missed epilog.
//
// Slurm and the kubelet create a cgroup for each job and remove it when the job ends. A job whose
// cgroup was never seen, or comes and goes with its steps, lasts as long as its record.

/// Not thread-safe.
class JobEnds {
 public:
  /// `cgroups` is the directory below which the cgroup file systems are mounted. `state_file` keeps
  /// the cgroups that were seen across a restart, unless it is empty. `clock` must outlive this
  /// object.
  JobEnds(std::string cgroups, std::string state_file, Clock& clock);

  /// True if the job was seen to have a cgroup, and it does not exist now.
  [[nodiscard]] bool has_ended(const JobNote& note);

  [[nodiscard]] bool has_cgroup(const JobNote& note);

  /// Frees the memory of jobs whose records are gone.
  void forget_others(std::span<const JobNote> notes);

 private:
  struct Job {
    std::string cgroup = {};  ///< It is empty until the cgroup has been found.
    TickMillis search_at;
    Millis pause = seconds(1);
  };

  void save() const;

  std::string cgroups_;
  std::string state_file_;
  Clock& clock_;
  std::map<std::string, Job> jobs_;
};

/// Lists the running pods to which the kubelet has assigned devices, whether or not they use them.
/// Not thread-safe.
class PodAssignments {
 public:
  /// `kubelet` is the kubelet's root directory. The other arguments are as for JobEnds.
  PodAssignments(const std::string& kubelet, std::string cgroups, Clock& clock);

  /// Each pod has a name such as "pod:UID" and its device IDs, and the caller may complete its
  /// label. There are none if the kubelet's checkpoint cannot be read. The pointers are valid until
  /// the next call.
  [[nodiscard]] std::vector<JobNote*> running();

 private:
  void refresh();

  std::string checkpoint_;
  std::filesystem::file_time_type changed_;
  std::vector<JobNote> pods_;
  JobEnds ends_;
};

struct HolderSources {
  installation::Directory installation;
  std::vector<installation::GovernedChip> gpus;
  GpuMap devices;
  JobDirectories directories;
  std::string cgroups = "/sys/fs/cgroup";
  std::string pod_logs = "/var/log/pods";
  std::string kubelet = "/var/lib/kubelet";
};

/// A meter labels its readings with a *holder*, and cuts them where the holder changes. That is
/// zero for a free GPU, the job's ID if one job has all of it, and otherwise an ID that stands for
/// the shares until divide() replaces it. Every `gpu` is an index into HolderSources::gpus.
/// Thread-safe.
class GpuHolders {
 public:
  /// `clock` and `random` must outlive it.
  GpuHolders(HolderSources sources, usage::JobLabelFile labels, Clock& clock, Random& random);

  /// `driver` is null if the GPU does not answer. Its processes and its `number`, the driver's
  /// index, are then taken to be unchanged. No lock is held while the driver is called.
  [[nodiscard]] JobId holder_of(std::size_t gpu, device::Driver* driver, unsigned number);

  /// For a simulated GPU, which has no processes and whose gated jobs are divided by time.
  [[nodiscard]] JobId scheduled_holder_of(std::size_t gpu);

  /// The jobs that held a real GPU at its latest sample.
  [[nodiscard]] std::vector<JobTags> jobs_on(std::size_t gpu);

  /// Divides each reading of a shared GPU among its jobs.
  [[nodiscard]] std::vector<governor::UsageRequest> divide(
      const std::vector<governor::UsageRequest>& readings) const;

 private:
  struct Gpu {
    std::optional<unsigned> number;
    std::vector<int> processes;
    std::vector<JobHold> process_holds;
    std::vector<JobHold> holds;   ///< The latest ones, whatever their source.
    std::set<JobId> tagged_jobs;  ///< The jobs that `tags` describes.
    std::vector<JobTags> tags;
  };

  [[nodiscard]] std::vector<JobHold> process_holds(std::size_t gpu, std::vector<int> processes,
                                                   std::span<const device::MigInstance> instances)
      DAYMARK_REQUIRES(mutex_);
  /// NAMESPACE/NAME, or nothing if the job is no known pod.
  [[nodiscard]] std::string pod_of(const std::string& job) const;
  [[nodiscard]] std::vector<JobHold> assigned_holds(std::size_t gpu, std::span<const JobId> gated)
      DAYMARK_REQUIRES(mutex_);
  [[nodiscard]] std::vector<JobHold> pod_holds(std::size_t gpu) DAYMARK_REQUIRES(mutex_);
  [[nodiscard]] std::vector<JobHold> parts_in(const JobNote& note, std::size_t gpu)
      DAYMARK_REQUIRES(mutex_);
  [[nodiscard]] const std::string& gpu_of(const std::string& device) DAYMARK_REQUIRES(mutex_);
  [[nodiscard]] const std::string& slurm_name_of(const JobId& gated) DAYMARK_REQUIRES(mutex_);
  [[nodiscard]] usage::JobLabel label_of(const std::string& name) DAYMARK_REQUIRES(mutex_);
  [[nodiscard]] JobId holder_for(std::span<const JobHold> holds) DAYMARK_REQUIRES(mutex_);

  const HolderSources sources_;
  unsigned devices_per_card_ = 1;  ///< The scheduler numbers dies and partitions, not cards.
  mutable Mutex mutex_;
  JobFinder finder_ DAYMARK_GUARDED_BY(mutex_);
  JobNotes notes_ DAYMARK_GUARDED_BY(mutex_);
  JobEnds ends_ DAYMARK_GUARDED_BY(mutex_);
  PodAssignments pods_ DAYMARK_GUARDED_BY(mutex_);
  std::vector<Gpu> gpus_ DAYMARK_GUARDED_BY(mutex_);
  /// The GPU of each device, for as long as the records stay the same.
  std::map<std::string, std::string> device_gpus_ DAYMARK_GUARDED_BY(mutex_);
  std::filesystem::file_time_type newest_note_ DAYMARK_GUARDED_BY(mutex_) =
      std::filesystem::file_time_type::min();
  std::map<JobId, std::string> slurm_names_ DAYMARK_GUARDED_BY(mutex_);
  std::map<JobId, std::vector<JobShare>> shares_ DAYMARK_GUARDED_BY(mutex_);
  std::deque<JobId> shares_by_age_ DAYMARK_GUARDED_BY(mutex_);
};

}  // namespace daymark::node
