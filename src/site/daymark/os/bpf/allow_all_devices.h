// A device program that allows everything, like that of a privileged container. Tests and attack
// simulations attach it below the gate to show that it cannot override the gate.
#pragma once

#include <array>

#include "daymark/os/bpf/kernel.h"

namespace daymark::bpf {

/// Errors: errc::bpf_refused.
[[nodiscard]] inline Outcome<net::Descriptor> load_allow_all_devices() {
  constexpr std::array<bpf_insn, 2> return_one{
      bpf_insn{BPF_ALU64 | BPF_MOV, BPF_REG_0, 0, 0, 1},
      bpf_insn{BPF_JMP | BPF_EXIT, 0, 0, 0, 0},
  };
  return load_program({BPF_PROG_TYPE_CGROUP_DEVICE, BPF_CGROUP_DEVICE}, return_one);
}

}  // namespace daymark::bpf
