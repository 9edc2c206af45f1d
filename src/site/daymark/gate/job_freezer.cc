#include "daymark/gate/job_freezer.h"

#include <csignal>
#include <utility>

#include "daymark/os/proc_fs.h"

namespace daymark::gate {

StopStage stage_after(Millis elapsed, const StopPolicy& policy) {
  if (elapsed < policy.drain) return StopStage::asked;
  if (policy.kill_after && elapsed >= policy.drain + *policy.kill_after) return StopStage::killed;
  return policy.freeze ? StopStage::frozen : StopStage::asked;
}

void advance_stop(StopStage& stage, Millis elapsed, const StopPolicy& policy,
                  const StopActions& actions) {
  const StopStage due = stage_after(elapsed, policy);
  if (due <= stage) return;
  stage = due;
  if (due == StopStage::asked && policy.ask) actions.request_checkpoint();
  if (due == StopStage::frozen) actions.freeze();
  if (due == StopStage::killed) actions.kill();
}

void cancel_stop(StopStage& stage, const std::function<void()>& thaw) {
  if (std::exchange(stage, StopStage::none) == StopStage::frozen) thaw();
}

std::size_t request_checkpoint(std::span<const pid_t> processes) {
  const os::ProcFs proc;
  std::size_t signalled = 0;
  for (const pid_t pid : processes) {
    if (proc.has_handler(pid, SIGUSR1) && ::kill(pid, SIGUSR1) == 0) ++signalled;
  }
  return signalled;
}

}  // namespace daymark::gate
