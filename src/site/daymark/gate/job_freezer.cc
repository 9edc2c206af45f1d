#include "daymark/gate/job_freezer.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <utility>

#include "daymark/os/proc_fs.h"

namespace daymark::gate {

namespace {

/// These forward SIGUSR1 to their tasks on all nodes, which ends those that have no handler.
/// Distributions add a suffix to the name, as in mpirun.openmpi.
bool is_task_launcher(std::string_view name) {
  constexpr auto launchers = std::to_array<std::string_view>(
      {"srun", "mpirun", "mpiexec", "orterun", "orted", "prterun", "prted", "hydra_pmi_proxy"});
  return std::ranges::count(launchers, name.substr(0, name.find('.'))) != 0;
}

}  // namespace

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
    if (!proc.has_handler(pid, SIGUSR1) || is_task_launcher(proc.name(pid))) continue;
    if (::kill(pid, SIGUSR1) == 0) ++signalled;
  }
  return signalled;
}

}  // namespace daymark::gate
