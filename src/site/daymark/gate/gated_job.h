// A job that runs only while every one of its GPUs permits it. A GpuPermit requests and renews the
// permit on one GPU, and the GatedJob stops the job when any of them ends.
#pragma once

#include <atomic>
#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "daymark/gate/child.h"
#include "daymark/gate/command_line.h"
#include "daymark/gate/gate.h"

namespace daymark::gate {

/// Something that the GPU must approve: a program, an interpreter, or the model that it serves.
struct PermitSubject {
  enum class Kind : std::uint8_t { program, interpreter, model };

  /// An inclusion proof from one list.
  struct Listing {
    Digest root{};
    std::size_t number = 0;  ///< The order in which the user gave the lists.
    ApprovedPrograms::Place place;
  };

  Kind kind = Kind::program;
  std::string name;
  Digest digest{};
  std::vector<Listing> listings;  ///< At most one per list root.
};

/// Reads the lists that `options` names, and returns the subjects with their proofs. Errors: those
/// of read_file and ApprovedPrograms::parse.
[[nodiscard]] Outcome<std::vector<PermitSubject>> look_up_subjects(
    std::vector<PermitSubject> subjects, const GateOptions& options);

/// The options, the governor and the clock must outlive it. Not thread-safe.
class GpuPermit {
 public:
  /// The permit names the last of the subjects.
  GpuPermit(const GateOptions& options, const GatePeers& peers, const JobId& job,
            std::vector<PermitSubject> subjects)
      : options_(&options),
        governor_(peers.governor),
        clock_(peers.clock),
        job_(job),
        subjects_(std::move(subjects)) {}

  /// Errors: the governor's refusal, or errc::gate_model_unlisted.
  [[nodiscard]] Outcome<void> request();
  /// Renews the permit halfway through its life, or requests one if there is none.
  [[nodiscard]] Outcome<void> maintain();
  /// Returns true if the permit's life is over, and then forgets the permit.
  [[nodiscard]] bool expire();
  /// Errors are ignored: if the governor is unreachable, the permit expires by itself.
  void release();

  [[nodiscard]] bool is_held() const { return is_held_; }

 private:
  [[nodiscard]] Outcome<governor::Permit> request_for(PermitSubject& one);
  [[nodiscard]] Outcome<governor::Permit> send_request(const PermitSubject& one,
                                                       std::size_t max_proofs);
  [[nodiscard]] Outcome<void> renew();
  [[nodiscard]] Outcome<void> request_with_fresh_lists();
  void accept(const governor::Permit& permit);

  const GateOptions* options_;
  governor::Client* governor_;
  Clock* clock_;
  JobId job_;
  std::vector<PermitSubject> subjects_;
  TickMillis granted_at_;
  Millis life_;
  bool is_held_ = false;
};

/// Why the gate asked a job to stop.
struct StopReason {
  std::string gpu;  ///< The GPU whose permit ended. It is empty if a JobWatch objected.
  Failure why;
};

/// Call open(), then add_gpu() for each GPU, then run(). The destructor gives up all permits.
class GatedJob {
 public:
  /// The arguments must outlive the job. `peers.governor` is not used.
  GatedJob(const GateOptions& options, const GatePeers& peers);
  GatedJob(const GatedJob&) = delete;
  GatedJob& operator=(const GatedJob&) = delete;
  GatedJob(GatedJob&&) = delete;
  GatedJob& operator=(GatedJob&&) = delete;
  ~GatedJob();

  /// Hashes the program and its interpreters, and looks them up in the lists. Errors: those of
  /// resolve_command and look_up_subjects.
  [[nodiscard]] Outcome<void> open();

  /// Takes a permit from a governor, which must outlive the job. Errors: its refusal.
  [[nodiscard]] Outcome<void> add_gpu(std::string name, governor::Client& governor);

  /// Works like run_gate(). The job is stopped when any permit ends, and resumed when it has all of
  /// them again. Errors: errc::gate_not_started.
  [[nodiscard]] Outcome<int> run(const std::atomic<bool>& stop,
                                 std::optional<std::vector<std::string>> environment = {});

  /// Set from the moment that the job is asked to stop until it may continue.
  [[nodiscard]] const std::optional<StopReason>& stop_reason() const { return reason_; }

  /// Optional. It is called when a permit has ended, at the start of the drain time.
  std::function<void(const StopReason&)> on_permit_end;

 private:
  struct Gpu {
    std::string name;
    GpuPermit permit;
  };

  /// A stop sequence that is in progress or has frozen the job.
  struct Stopping {
    std::chrono::steady_clock::time_point began;
    StopPolicy policy;
    GateNote note;  ///< Logged when the job is frozen.
    bool is_objection = false;
  };

  void supervise(const Child& child);
  [[nodiscard]] Outcome<void> check_watches() const;
  void begin_stop(StopReason reason);
  void stop_for_objection(const Failure& why);
  void freeze(const Child& child);
  [[nodiscard]] bool maintain_permits();
  [[nodiscard]] bool regain_permits();
  void release_permits();
  void terminate(const Child& child);
  void note(GateEvent event) const;

  const GateOptions& options_;
  const GatePeers& peers_;
  JobId job_;
  CommandLine command_;
  std::vector<PermitSubject> subjects_;
  std::vector<Gpu> gpus_;
  std::optional<Stopping> stopping_;
  std::optional<StopReason> reason_;
  StopStage stage_ = StopStage::none;
  std::optional<std::chrono::steady_clock::time_point> terminated_at_;
};

}  // namespace daymark::gate
