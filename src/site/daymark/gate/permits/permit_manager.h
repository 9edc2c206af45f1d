// Maintains the permits in the kernel gate. It requests a permit when a job starts, renews it, and
// stops the job when the permit expires (gate/job_freezer.h). It does not access the disk.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "daymark/base/time.h"
#include "daymark/gate/cluster/job_ranks.h"
#include "daymark/gate/kernel/device_gate.h"
#include "daymark/gate/permits/gpu_allocator.h"
#include "daymark/gate/permits/job_control.h"
#include "daymark/gate/permits/permit_log.h"

namespace daymark::permits {

/// The state of a job that is saved across restarts.
struct JobRecord {
  std::string name;
  JobId id;
  std::vector<std::string> chips = {};  // NOLINT(readability-redundant-member-init)
  UnixMillis until{};                   ///< When its permit expires, or 0 if it never had one.
  gate::StopStage stage = gate::StopStage::none;
  Errc reason{};  ///< Why it has no permit.
};

struct PermitManagerPeers {
  kernel::DeviceGate* gate = nullptr;
  GpuAllocator* chips = nullptr;
  JobControl* work = nullptr;
  Clock* clock = nullptr;
  std::function<GpuRequest(const FoundJob&)> need;
  /// Must always return the same ID for a name, even after a restart, so that a job keeps its
  /// permits.
  std::function<JobId(const std::string& name)> id_of;
  std::function<void(const PermitLogEntry&)> note;
  /// Optional. Reports a job's GPUs to the cluster quota service. Zero GPUs means that the job has
  /// exited. An error refuses a job that does not have a permit yet.
  std::function<Outcome<void>(const std::string& job, const cluster::HostRanks&)> count = {};
  /// Optional. Whether one of the job's processes has a GPU open.
  std::function<bool(const FoundJob&)> has_gpu_open = {};
  /// Optional. Whether root has opened the gate for the moment. No job is stopped meanwhile.
  std::function<bool()> is_opened = {};
  bool observes = false;  ///< The gate stays open, whatever the licences say.
  /// Optional. The devices that a job may not open if it was granted these GPUs.
  std::function<std::vector<kernel::DeviceNumber>(const GpuRequest&,
                                                  const std::vector<std::string>& gpus)>
      excluded = {};
  /// Optional. The GPUs whose own device files the job has open.
  std::function<std::vector<std::string>(const FoundJob&)> open_gpus = {};
};

/// Failures are logged and retried. Not thread-safe.
class PermitManager {
 public:
  PermitManager(PermitSettings settings, PermitManagerPeers peers)
      : settings_(std::move(settings)), peers_(std::move(peers)) {}

  /// Restores the state that a previous process saved. Call it before the first update_jobs().
  void resume(std::vector<JobRecord> saved);

  /// Sets the current jobs, which must be sorted by name. Permits for new jobs are requested before
  /// this returns.
  void update_jobs(const std::vector<FoundJob>& jobs);

  /// Does all work that is due.
  void tick();

  /// Writes the permits to the gate again. Call it when the GPUs' device files have changed.
  void rewrite_permits();

  /// Whether a job has just started and its GPU request is not known yet. If so, call tick() again
  /// soon.
  [[nodiscard]] bool has_starting_job() const;

  [[nodiscard]] bool is_open() const { return is_open_; }

  [[nodiscard]] std::vector<JobRecord> records() const;

  // Names from version 0.2.
  void see(const std::vector<FoundJob>& jobs) { update_jobs(jobs); }

  void tend() { tick(); }

  [[nodiscard]] bool is_awaited() const { return has_starting_job(); }

  [[nodiscard]] std::vector<JobRecord> kept() const { return records(); }

 private:
  struct JobState {
    FoundJob job;
    JobId id;
    GpuRequest request;
    std::vector<std::string> chips;
    TickMillis expires;                    ///< When the current permit expires.
    TickMillis stop_began;                 ///< When the stop sequence began.
    UnixMillis expires_wall;               ///< The expiry in wall-clock time, or 0.
    TickMillis next_request;               ///< When to request or renew the permit.
    TickMillis slow_poll_from;             ///< After this, the GPU request is polled less often.
    std::optional<TickMillis> polled_at;   ///< When the GPU request was last read.
    std::uint64_t changes_at_refusal = 0;  ///< GpuAllocator::changes() at the last refusal.
    bool had_permit = false;
    bool has_permit = false;
    gate::StopStage stage = gate::StopStage::none;
    Errc reason{};
  };

  void poll_governors();
  void follow_opening(bool is_lenient);
  void add_job(const FoundJob& job);
  void update_cgroups(JobState& state, const FoundJob& job);
  void remove_job(JobState& state);
  void release(JobState& state);
  void release_predecessors(const JobState& state);

  void tick_job(JobState& state);
  void poll_request(JobState& state);
  [[nodiscard]] std::vector<std::string> gpus_in_use(const JobState& state) const;
  void request_permit(JobState& state, bool has_changed);
  [[nodiscard]] Outcome<void> count(const JobState& state, const std::vector<std::string>& chips);
  void accept_grant(JobState& state, const GpuGrant& grant);
  void accept_refusal(JobState& state, const Failure& why);
  void end_permit(JobState& state);
  void stop_job(JobState& state);
  void resume_job(JobState& state);
  void put_permit(const JobState& state, Millis life);
  void log_failure(const Outcome<void>& done, const std::string& job);

  PermitSettings settings_;
  PermitManagerPeers peers_;
  std::map<std::string, JobState> jobs_;  ///< By job name.
  std::map<std::string, JobRecord> restored_;
  TickMillis now_;
  std::optional<TickMillis> governors_polled_at_;  ///< When the governors were last queried.
  bool is_open_ = false;
  bool is_lenient_ = false;       ///< The gate is open or has been opened, so no job is stopped.
  bool is_mode_applied_ = false;  ///< Whether the kernel gate has received is_open_.
};

// Names from version 0.2.
using EndingStage = gate::StopStage;
using gate::stage_after;

}  // namespace daymark::permits
