// The main loop of `daymark gate enforce`. It watches for jobs, maintains their permits and reports
// denied attempts.
//
// However the loop exits, the kernel gate stays in place. It stays open if the GPUs are in
// observe-only mode, and otherwise closes as the permits expire. The next run resumes from the
// saved state.
#pragma once

#include <functional>
#include <stop_token>
#include <string>
#include <vector>

#include "daymark/gate/permits/job_cgroups.h"
#include "daymark/gate/permits/state_directory.h"

namespace daymark::permits {

struct EnforcingOptions {
  installation::Directory folder{""};
  PermitSettings settings;
  std::string root;                 ///< The cgroup mount.
  std::vector<std::string> slices;  ///< The cgroup directories that contain jobs.
  std::vector<oci::AcceleratorNumber> guarded;
  RequestSources places;
  node::GpuMap gpus = {};
  bool observes = false;  ///< The gate stays open, whatever the licences say.
};

struct EnforcingPeers {
  kernel::DeviceGate* gate = nullptr;
  JobControl* work = nullptr;
  std::vector<GovernorConnection> chips;
  Clock* clock = nullptr;
  Random* random = nullptr;
  /// Reattaches the gate if something detached it. Called every few seconds.
  std::function<Outcome<void>()> hold;
  /// Optional. Receives each entry that is written to the log.
  std::function<void(const PermitLogEntry&)> tell;
  /// See PermitManagerPeers::count.
  std::function<Outcome<void>(const std::string& job, const cluster::HostRanks&)> count = {};
  /// Optional. Attaches the gate to slices that have just appeared. Called when cgroups change.
  std::function<Outcome<void>()> attach = {};
  /// See PermitManagerPeers::is_opened.
  std::function<bool()> is_opened = {};
  /// Optional. The loop returns if this is true, so that it can be run again with other GPUs.
  std::function<bool()> are_gpus_changed = {};
  /// Optional. Called between the passes over the jobs.
  std::function<void()> on_pass = {};
};

/// The rules for finding the GPUs of this machine's jobs. `clock` must outlive them.
[[nodiscard]] RequestRules request_rules(const EnforcingOptions& options, Clock& clock);

/// Runs until a stop is requested. Errors: those of StateDirectory::open and JobPrograms::open.
[[nodiscard]] Outcome<void> run_enforcement_loop(const EnforcingOptions& options,
                                                 EnforcingPeers peers, const std::stop_token& stop);

/// The index of the GPU that a device belongs to, according to its file name, or else 0.
[[nodiscard]] std::size_t chip_of(kernel::DeviceNumber device, std::size_t chips);

// Names from version 0.2.
[[nodiscard]] inline Outcome<void> keep_permits(const EnforcingOptions& options,
                                                EnforcingPeers peers, const std::stop_token& stop) {
  return run_enforcement_loop(options, std::move(peers), stop);
}

}  // namespace daymark::permits
