// The two programs that count what leaves: one notes who a socket belongs to, the other adds up its
// packets. Nothing is changed or held back. No helper that asks for a licence of the GPL.
#pragma once

#include <vector>

#include "daymark/os/bpf/code.h"

namespace daymark::egress {

/// Descriptors of their maps.
struct KernelMaps {
  int owners;  ///< KernelOwner beside each socket, handed on to accepted ones
  int flows;   ///< one place with the map in use: KernelFlowKey to KernelFlowSum
  int totals;  ///< KernelFlowSum by KernelTotal
};

/// When a process is noted for its socket.
enum class Moment : unsigned char { create, connect, send };

/// For BPF_CGROUP_INET_SOCK_CREATE, and the hooks of connect and sendmsg.
[[nodiscard]] std::vector<bpf_insn> owner_program(const KernelMaps& maps, Moment moment);

/// For BPF_CGROUP_INET_EGRESS.
[[nodiscard]] std::vector<bpf_insn> count_program(const KernelMaps& maps);

}  // namespace daymark::egress
