#include "daymark/node/installation/gpus/gpu_watcher.h"

#include <algorithm>
#include <chrono>
#include <thread>

#include "daymark/device/errors.h"

namespace daymark::installation {

GpuWatcher::GpuWatcher(std::function<GpuSurvey()> survey, TickMillis now)
    : survey_(std::move(survey)), due_(now + pause_) {}

GpuWatcher::~GpuWatcher() {
  if (running_.valid()) running_.wait_for(std::chrono::seconds(3));
}

std::optional<GpuSurvey> GpuWatcher::poll(TickMillis now) {
  if (!running_.valid()) {
    if (now < due_) return std::nullopt;
    std::packaged_task<GpuSurvey()> task(survey_);
    running_ = task.get_future();
    std::thread(std::move(task)).detach();
    return std::nullopt;
  }
  if (running_.wait_for(std::chrono::seconds(0)) != std::future_status::ready) return std::nullopt;
  GpuSurvey out = running_.get();
  // Each attempt on a hanging GPU can leave a process that is stuck in the kernel.
  const bool hangs = std::ranges::any_of(
      out.problems, [](const Failure& why) { return why.error.code == errc::device_hanging; });
  pause_ = std::min(pause_ + pause_, minutes(hangs ? 10 : 1));
  due_ = now + pause_;
  return out;
}

}  // namespace daymark::installation
