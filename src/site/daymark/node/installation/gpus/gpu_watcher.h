// Surveys the GPUs in the background, because a driver may be loaded long after Daymark starts.
#pragma once

#include <functional>
#include <future>
#include <optional>

#include "daymark/base/units.h"
#include "daymark/node/installation/gpus/gpu_survey.h"

namespace daymark::installation {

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
