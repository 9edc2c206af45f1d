// Where attacks on the device gate happen: a control group with the gate on it, and a stand-in for
// an accelerator.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include <sys/types.h>

#include "daymark/gate/kernel/kernel_gate.h"

namespace daymark::redteam {

inline constexpr const char* stand_in_file = "/dev/fuse";

/// Not thread-safe, and the process may have no other threads while it acts.
class GateGround {
 public:
  /// Errors: those of KernelGate::open; errc::enforce_group where there are no groups or no device.
  [[nodiscard]] static Outcome<GateGround> make();

  GateGround(GateGround&& other) noexcept = default;
  GateGround& operator=(GateGround&&) = delete;
  GateGround(const GateGround&) = delete;
  GateGround& operator=(const GateGround&) = delete;
  /// Takes gate and groups away.
  ~GateGround();

  [[nodiscard]] kernel::KernelGate& gate() { return *gate_; }

  /// Below the guarded one, for each attack anew.
  [[nodiscard]] const std::string& job() const { return job_; }

  /// Has the gate given up, as by root, and says on how many groups it stood again at the next
  /// look.
  [[nodiscard]] std::size_t lose_gate();

  struct Act {
    uid_t user = 65534;  ///< nobody; 0: root
    std::function<bool()>
        work;  ///< in a process of its own, in the job's group; errno says why not
    std::function<void(pid_t)> meanwhile = nullptr;  ///< sees the process before it ends
  };

  /// The errno of it, 0 for success.
  [[nodiscard]] int act(const Act& act) const;

 private:
  GateGround() = default;

  std::string folder_;
  std::string job_;
  kernel::GateSettings settings_;
  std::unique_ptr<kernel::KernelGate> gate_;
};

}  // namespace daymark::redteam
