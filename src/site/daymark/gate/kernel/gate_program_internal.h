// The program that the kernel runs whenever a device file is opened below a guarded group.
#pragma once

#include <vector>

#include "daymark/os/bpf/code.h"

namespace daymark::kernel {

/// Descriptors of its maps (gate_layout_internal.h).
struct GateMaps {
  int devices;
  int permits;
  int numbers;
  int attempts;
};

/// Groups above each other that are looked at for a permit, from the root on.
inline constexpr int levels_max = 32;

/// For BPF_CGROUP_DEVICE. Lets mknod pass: else no container starts that is given a device.
[[nodiscard]] std::vector<bpf_insn> gate_program(const GateMaps& maps);

}  // namespace daymark::kernel
