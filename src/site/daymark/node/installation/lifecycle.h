// Keeps an installation running (`daymark up`), and stops it from another process (`daymark down`).
#pragma once

#include <functional>

#include "daymark/authority/health/problems.h"
#include "daymark/base/loop_pacer.h"
#include "daymark/base/random.h"
#include "daymark/base/time.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/first_start.h"
#include "daymark/node/installation/parts.h"

namespace daymark::installation {

/// The state of an installation whose services have all started.
struct Started {
  Context context;
  UnixMillis limited_from;           ///< When the licences take effect, or 0 if there are none yet.
  bool fails_charter_check = false;  ///< Never true for a trial charter.
  Settings settings;
  /// The charter in force. On a joined machine it is only the authority's claim, for display.
  std::vector<Byte> charter;
  bool is_authority_reachable = false;   ///< If false, `charter` may be out of date.
  std::vector<std::string> services;     ///< The names of those that are running.
  std::vector<std::string> absent_gpus;  ///< Enrolled or pending, but not in the machine.
  std::vector<authority::Problem> problems;
  GpuSurvey survey;
  bool has_adopted = false;  ///< Real GPUs have just replaced simulated ones.
};

struct RunHooks {
  Clock* clock = nullptr;  ///< The protocol's clock, which a simulation may step.
  Random* random = nullptr;
  /// Sleeps in real time. Returns true once the installation should stop.
  std::function<bool(Millis)> pause;
  /// Called again after a change of address or of the GPUs. An error stops the installation.
  std::function<Outcome<void>(const Started&)> on_started;
  /// Called every few seconds. An error is only logged.
  std::function<Outcome<void>(const Context&)> maintain;
  /// Optional. While GPUs may be missing, it is called as GpuWatcher describes.
  std::function<GpuSurvey()> survey;
  /// Optional. Once the services have started, these two replace `pause`. A requested pass does all
  /// periodic work, and ends only when the services are running and follow the simulated clock.
  LoopPacer* pacer = nullptr;
  std::stop_token stop;
};

/// Starts the services, restarts any that exit and rotates their logs, and stops them all when
/// `pause` returns true. Meanwhile it follows the charter in force, the list of GPUs and the
/// authority's address in the settings, and restarts the services when GPUs appear. The caller must
/// hold the directory's FolderLock. Errors: those of `start` and `on_started`.
[[nodiscard]] Outcome<void> run_until_stopped(const Directory& directory, OpenedInstallation opened,
                                              PartOptions options, const RunHooks& hooks);

/// Sends SIGTERM to the process that runs the installation, and waits until it releases the lock.
/// Returns false if it was not running. Errors: errc::file_not_read if the PID file names no
/// process that we can signal, errc::installation_slow after 40 seconds.
[[nodiscard]] Outcome<bool> stop_installation(const Directory& directory,
                                              const std::function<void(Millis)>& sleep);

}  // namespace daymark::installation
