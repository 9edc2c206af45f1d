// Predicts what the closed gate would do to everything that uses a GPU on this machine. It takes no
// permit and changes nothing.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "daymark/gate/kernel/holders.h"
#include "daymark/gate/permits/enforcement_loop.h"
#include "daymark/gate/permits/gpu_files.h"

namespace daymark::permits {

/// In the order in which they are listed.
enum class Verdict : unsigned char {
  frozen,     ///< It was given GPUs but would get no permit, so the stop sequence would run.
  refused,    ///< It could not open a GPU, but would not be stopped.
  unguarded,  ///< It is outside the guarded cgroups.
  permitted,
  allowed,  ///< It is a system service, which needs no permit.
};

[[nodiscard]] std::string_view name_of(Verdict verdict);

struct Prediction {
  Verdict verdict = Verdict::refused;
  std::string workload;  ///< A job's name, or else the cgroup's path.
  std::string pod = {};  ///< NAMESPACE/NAME, if it is a pod.
  std::vector<std::string> gpus = {};
  std::optional<Failure> reason = {};        ///< Why a job with GPUs would get no permit.
  std::vector<kernel::Holder> holders = {};  ///< Its processes that have a GPU open.
  std::set<std::string> logged = {};         ///< Its programs that opened a GPU without a permit.
  /// The files of other GPUs that a permitted job has open, and could not open again.
  std::vector<GpuFile> other_gpus = {};
};

/// A process that opened a GPU without a permit, or tried to, according to the gate's log.
struct LoggedAttempt {
  std::string cgroup;
  std::string program;
  std::string pod = {};  ///< NAMESPACE/NAME
};

/// The attempts since `from` in the lines of gate.log. Other and incomplete lines are skipped.
[[nodiscard]] std::vector<LoggedAttempt> attempts_in_log(std::string_view lines, UnixMillis from);

struct GpuUsers {
  std::vector<FoundJob> jobs;
  std::vector<kernel::Holder> holders;
  std::vector<LoggedAttempt> attempts;
  std::vector<GpuFile> files = {};
};

/// Jobs that were given no GPU and have not opened one are left out.
[[nodiscard]] std::vector<Prediction> predict(const EnforcingOptions& options,
                                              const GpuUsers& users, GpuRequestFinder& requests,
                                              GpuAllocator& allocator);

struct DryRun {
  std::vector<Prediction> predictions;
  std::vector<std::string> warnings;
};

/// Inspects this machine, and the last seven days of the log. Errors: those of JobPrograms::open,
/// and that of a governor which does not respond.
[[nodiscard]] Outcome<DryRun> dry_run(const EnforcingOptions& options,
                                      std::vector<GovernorConnection> governors, Clock& clock);

}  // namespace daymark::permits
