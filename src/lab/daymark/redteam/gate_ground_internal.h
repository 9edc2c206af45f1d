// The environment for attacks on the device gate: a cgroup with the gate attached, and a mock
// accelerator.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include <sys/types.h>

#include "daymark/gate/kernel/kernel_gate.h"

namespace daymark::redteam {

inline constexpr const char* stand_in_file = "/dev/fuse";

/// Not thread-safe. The process must have no other threads during act().
class GateGround {
 public:
  /// Errors: those of KernelGate::open, and errc::enforce_group if cgroup v2 or the device is
  /// missing.
  [[nodiscard]] static Outcome<GateGround> make();

  GateGround(GateGround&& other) noexcept = default;
  GateGround& operator=(GateGround&&) = delete;
  GateGround(const GateGround&) = delete;
  GateGround& operator=(const GateGround&) = delete;
  /// Removes the gate and the cgroups.
  ~GateGround();

  [[nodiscard]] kernel::KernelGate& gate() { return *gate_; }

  /// The job's cgroup, which is a child of the guarded one.
  [[nodiscard]] const std::string& job() const { return job_; }

  /// Removes the gate as root could, and returns on how many cgroups the next check restored it.
  [[nodiscard]] std::size_t lose_gate();

  struct Act {
    uid_t user = 65534;  ///< nobody; 0: root
    std::function<bool()>
        work;  ///< runs in a child process in the job's cgroup; sets errno on failure
    std::function<void(pid_t)> meanwhile = nullptr;  ///< called before the child process exits
  };

  /// Returns the errno of the action, or 0 if it succeeded.
  [[nodiscard]] int act(const Act& act) const;

 private:
  GateGround() = default;

  std::string folder_;
  std::string job_;
  kernel::GateSettings settings_;
  std::unique_ptr<kernel::KernelGate> gate_;
};

}  // namespace daymark::redteam
