// Brings an installation's list of GPUs up to date with the cards that are in the machine.
#pragma once

#include <functional>
#include <future>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/units.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/gpus/gpu_survey.h"
#include "daymark/node/installation/settings.h"

namespace daymark::installation {

/// False for a witness, mirror or beacon.
[[nodiscard]] bool is_gpu_host(const Settings& settings);

/// True if the GPUs are simulated and stay so even if the machine has real ones. If an earlier
/// release did not record the reason, only the eight GPUs that it simulated by default give way.
[[nodiscard]] bool is_simulated_by_choice(const Settings& settings);

/// Adds the cards that have no entry, and completes the entries of the others. No entry is removed,
/// and its name and `serial` never change. Real GPUs replace simulated ones, unless those are
/// simulated by choice. A card that could not be recognised again becomes a problem of `survey`.
void update_gpus(const Directory& directory, Settings& settings, GpuSurvey& survey);

/// True if a later survey could add a GPU that is in the machine already.
[[nodiscard]] bool awaits_gpus(const Settings& settings, const GpuSurvey& survey);

/// The names of the real GPUs that are known not to be in the machine.
[[nodiscard]] std::vector<std::string> absent_gpus(const Directory& directory,
                                                   const Settings& settings,
                                                   const GpuSurvey& survey);

/// Surveys the GPUs in the background, because a driver may be loaded long after Daymark starts.
/// Not thread-safe.
class GpuWatcher {
 public:
  /// `survey` runs in a thread that can outlive the watcher, because a hanging driver must not
  /// delay a shutdown. It must therefore own everything that it uses.
  GpuWatcher(std::function<GpuSurvey()> survey, TickMillis now);
  GpuWatcher(const GpuWatcher&) = delete;
  GpuWatcher& operator=(const GpuWatcher&) = delete;
  GpuWatcher(GpuWatcher&&) = delete;
  GpuWatcher& operator=(GpuWatcher&&) = delete;
  ~GpuWatcher();

  /// Starts a survey if one is due, and returns one that has finished. It never blocks. The pause
  /// between surveys doubles from two seconds to a minute, or to ten minutes while a GPU hangs.
  [[nodiscard]] std::optional<GpuSurvey> poll(TickMillis now);

 private:
  std::function<GpuSurvey()> survey_;
  std::future<GpuSurvey> running_;
  Millis pause_ = seconds(2);
  TickMillis due_;
};

}  // namespace daymark::installation
