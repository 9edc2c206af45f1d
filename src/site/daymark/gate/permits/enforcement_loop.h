// The loop of `daymark gate enforce`: watches for jobs, keeps their permits, and hands on who was
// refused.
//
// When it ends, however it ends, the gate stays as it is: open to all where chips only observe,
// else closed as soon as the last permit has run out. The next one takes up where it was.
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
  std::string root;                 ///< where control groups are mounted
  std::vector<std::string> slices;  ///< folders below it that hold jobs
  std::vector<oci::AcceleratorNumber> guarded;
  RequestSources places;
};

struct EnforcingPeers {
  kernel::DeviceGate* gate = nullptr;
  JobControl* work = nullptr;
  std::vector<GovernorConnection> chips;
  Clock* clock = nullptr;
  Random* random = nullptr;
  /// Puts the gate back where something took it off; called every few seconds.
  std::function<Outcome<void>()> hold;
  /// Besides the log; may be empty.
  std::function<void(const PermitLogEntry&)> tell;
  /// As that of KeeperPeers.
  std::function<Outcome<void>(const std::string& job, const cluster::HostRanks&)> count = {};
};

/// Serves until it is to stop. Errors: those of GateFolder::open and
/// JobPrograms::open.
[[nodiscard]] Outcome<void> keep_permits(const EnforcingOptions& options, EnforcingPeers peers,
                                         const std::stop_token& stop);

/// Which of these chips a device file belongs to, as far as its name tells; else the first.
[[nodiscard]] std::size_t chip_of(kernel::DeviceNumber device, std::size_t chips);

}  // namespace daymark::permits
