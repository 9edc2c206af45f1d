// Keeps the permits of jobs in the device gate: asks for them when a job begins, renews them, and
// deals with work whose permit ended. No disk; time and governors come in.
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

/// A job as the next process finds it.
struct JobRecord {
  std::string name;
  JobId id;
  std::vector<std::string> chips = {};  // NOLINT(readability-redundant-member-init)
  UnixMillis until{};                   ///< end of its permit; 0: it never had one
  EndingStage stage = EndingStage::none;
  Errc reason{};  ///< why it has none
};

struct PermitManagerPeers {
  kernel::DeviceGate* gate = nullptr;
  GpuAllocator* chips = nullptr;
  JobControl* work = nullptr;
  Clock* clock = nullptr;
  std::function<GpuRequest(const FoundJob&)> need;
  /// The same for a name whenever it is asked, also after a restart: that is how a job keeps its
  /// permits.
  std::function<JobId(const std::string& name)> id_of;
  std::function<void(const PermitLogEntry&)> note;
  /// Counts a job's chips beside those of all hosts; none: it is gone. May be empty. An error
  /// refuses a job that has no permit yet.
  std::function<Outcome<void>(const std::string& job, const cluster::HostRanks&)> count = {};
};

/// Not thread-safe. What does not work is noted, and tried again.
class PermitManager {
 public:
  PermitManager(PermitSettings settings, PermitManagerPeers peers)
      : settings_(std::move(settings)), peers_(std::move(peers)) {}

  /// What an earlier process kept: before the first `see`.
  void resume(std::vector<JobRecord> kept);

  /// The jobs that are there now. New ones get their permits before this returns.
  void see(const std::vector<FoundJob>& jobs);

  /// All that is due.
  void tend();

  /// Whether a job has just begun and does not show yet what it needs: tend again at once.
  [[nodiscard]] bool is_awaited() const;

  [[nodiscard]] bool is_open() const { return is_open_; }

  [[nodiscard]] std::vector<JobRecord> kept() const;

 private:
  struct Charge {
    FoundJob job;
    JobId id;
    GpuRequest need;
    std::vector<std::string> chips;
    TickMillis until;                  ///< of the permit that runs
    TickMillis over;                   ///< since when work that had one is without
    UnixMillis until_wall;             ///< the same on people's clocks; 0 before the first
    TickMillis next;                   ///< when it is asked for again
    TickMillis settled;                ///< from when on its need is looked at rarely
    std::optional<TickMillis> looked;  ///< at its need
    std::uint64_t changes = 0;         ///< of the chips, when it was refused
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
  std::map<std::string, Charge> charges_;  ///< by name
  std::map<std::string, JobRecord> resumed_;
  TickMillis now_;
  std::optional<TickMillis> looked_;  ///< at the chips
  bool is_open_ = false;
  bool is_told_ = false;  ///< whether the gate knows
};

}  // namespace daymark::permits
