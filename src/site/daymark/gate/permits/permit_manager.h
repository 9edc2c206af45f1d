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

/// How far the ending of work without a permit has come.
enum class EndingStage : std::uint8_t { none, asked, frozen, killed };

/// The stage that work has to be at, so long after its permit ended.
[[nodiscard]] EndingStage stage_after(Millis since, const EndingRules& rules);

/// The state of a job that is saved across restarts.
struct JobRecord {
  std::string name;
  JobId id;
  std::vector<std::string> chips = {};  // NOLINT(readability-redundant-member-init)
  UnixMillis until{};                   ///< When its permit expires, or 0 if it never had one.
  EndingStage stage = EndingStage::none;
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
};

/// Failures are logged and retried. Not thread-safe.
class PermitManager {
 public:
  PermitManager(PermitSettings settings, PermitManagerPeers peers)
      : settings_(std::move(settings)), peers_(std::move(peers)) {}

  /// Restores the state that a previous process saved. Call it before the first update_jobs().
  void resume(std::vector<JobRecord> kept);

  /// Sets the current jobs, which must be sorted by name. Permits for new jobs are requested before
  /// this returns.
  void see(const std::vector<FoundJob>& jobs);

  /// Does all work that is due.
  void tend();

  /// Whether a job has just started and its GPU request is not known yet. If so, call tick() again
  /// soon.
  [[nodiscard]] bool is_awaited() const;

  [[nodiscard]] bool is_open() const { return is_open_; }

  [[nodiscard]] std::vector<JobRecord> kept() const;

 private:
  struct Charge {
    FoundJob job;
    JobId id;
    GpuRequest need;
    std::vector<std::string> chips;
    TickMillis until;                  ///< When the current permit expires.
    TickMillis over;                   ///< When the stop sequence began.
    UnixMillis until_wall;             ///< The expiry in wall-clock time, or 0.
    TickMillis next;                   ///< When to request or renew the permit.
    TickMillis settled;                ///< After this, the GPU request is polled less often.
    std::optional<TickMillis> looked;  ///< When the GPU request was last read.
    std::uint64_t changes = 0;         ///< GpuAllocator::changes() at the last refusal.
    bool had_permit = false;
    bool has_permit = false;
    EndingStage stage = EndingStage::none;
    Errc reason{};
  };

  void look_at_chips();
  void begin(const FoundJob& job);
  void change(Charge& charge, const FoundJob& job);
  void end(Charge& charge);

  void tend(Charge& charge);
  void tend_need(Charge& charge);
  void ask(Charge& charge, bool is_other);
  [[nodiscard]] Outcome<void> count(const Charge& charge, const std::vector<std::string>& chips);
  void take(Charge& charge, const GpuGrant& grant);
  void take_refusal(Charge& charge, const Failure& why);
  void bring_to_end(Charge& charge);
  void go_on(Charge& charge);
  void put_permit(const FoundJob& job, Millis life);
  void tell(const Outcome<void>& done, const std::string& job);

  PermitSettings settings_;
  PermitManagerPeers peers_;
  std::map<std::string, Charge> charges_;  ///< By job name.
  std::map<std::string, JobRecord> resumed_;
  TickMillis now_;
  std::optional<TickMillis> looked_;  ///< When the governors were last queried.
  bool is_open_ = false;
  bool is_told_ = false;  ///< Whether the kernel gate has received is_open_.
};

}  // namespace daymark::permits
