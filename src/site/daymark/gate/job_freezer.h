// The sequence that stops a job: signal the processes that have a handler, wait for the drain time,
// freeze, then kill.
//
// `gate run` and `gate enforce` both use it. They differ only in how they reach the job: `gate run`
// sends signals to a process tree (child.h), and `gate enforce` uses cgroups
// (permits/job_control.h).
#pragma once

#include <cstddef>
#include <functional>
#include <span>

#include <sys/types.h>

#include "daymark/gate/stop_policy.h"

namespace daymark::gate {

struct StopActions {
  std::function<void()> request_checkpoint;
  std::function<void()> freeze;
  std::function<void()> kill;
};

/// Performs the step that is due `elapsed` after the sequence began, and updates `stage`. Call it
/// regularly, starting at StopStage::none. It performs each step at most once, and skips a step if
/// a later one is already due.
void advance_stop(StopStage& stage, Millis elapsed, const StopPolicy& policy,
                  const StopActions& actions);

/// Ends the sequence because the job may run again, and calls `thaw` if the job is frozen.
void cancel_stop(StopStage& stage, const std::function<void()>& thaw);

/// Sends SIGUSR1 to those of the processes that handle it, because it would terminate the others.
/// Returns how many were signalled.
std::size_t request_checkpoint(std::span<const pid_t> processes);

}  // namespace daymark::gate
