// The egress counters as assembled instructions. One program records the owner of each socket, and
// the other counts its packets. Daymark itself loads audit/egress/egress_counters.bpf.c; this
// header remains for code that was written for version 0.2.
#pragma once

#include <vector>

#include "daymark/os/bpf/code.h"

namespace daymark::egress {

/// File descriptors for the programs' maps.
struct KernelMaps {
  int owners;  ///< A KernelOwner per socket, inherited by accepted sockets.
  int flows;   ///< An array with one entry: the active map from KernelFlowKey to KernelFlowSum.
  int totals;  ///< A KernelFlowSum for each KernelTotal.
};

/// The socket operation at which the owner is recorded.
enum class Moment : unsigned char { create, connect, send };

/// Returns the program for BPF_CGROUP_INET_SOCK_CREATE or for the connect and sendmsg hooks.
[[nodiscard]] std::vector<bpf_insn> owner_program(const KernelMaps& maps, Moment moment);

/// Returns the program for BPF_CGROUP_INET_EGRESS.
[[nodiscard]] std::vector<bpf_insn> count_program(const KernelMaps& maps);

}  // namespace daymark::egress
