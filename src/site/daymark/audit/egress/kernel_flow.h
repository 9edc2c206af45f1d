// The layout of the eBPF maps from which the recorder reads. It must match egress_counters.bpf.c.
#pragma once

#include <array>
#include <cstdint>

#include "daymark/base/bytes.h"

namespace daymark::egress {

/// A process name as the kernel stores it, including the terminating NUL.
using ProcessName = std::array<char, 16>;

/// The process that created or connected a socket. It is stored with the socket.
struct KernelOwner {
  std::uint64_t group;      ///< The cgroup ID.
  std::uint32_t process;    ///< The process ID.
  std::uint32_t connected;  ///< 1 if this side called connect(), otherwise 0.
  ProcessName name;
};

inline constexpr std::uint8_t kernel_flow_v6 = 1;
inline constexpr std::uint8_t kernel_flow_served = 2;

struct KernelFlowKey {
  ByteArray<16> address{};   ///< IPv4 uses the first four bytes.
  ProcessName name{};        ///< Empty if the socket's owner is unknown.
  std::uint64_t group = 0;   ///< The owner's cgroup ID, or else the socket's.
  std::uint64_t cookie = 0;  ///< The socket cookie, set only if the owner is unknown.
  std::uint16_t port = 0;    ///< The remote port, or the local one if inbound; host byte order.
  std::uint8_t protocol = 0;
  std::uint8_t marks = 0;      ///< Flags: kernel_flow_v6 and kernel_flow_served.
  std::uint16_t own_port = 0;  ///< The local port, set only if the owner is unknown.
  std::uint16_t none = 0;      ///< Explicit padding, because keys are compared bytewise.
};

struct KernelFlowSum {
  std::uint64_t bytes = 0;  ///< Includes IP headers.
  std::uint64_t packets = 0;
  std::uint64_t process = 0;  ///< The ID of the most recent sender, or 0 if unknown.
};

/// Indexes into the array of totals for traffic that is not in the flow table.
enum class KernelTotal : std::uint32_t { loopback, unheld };

inline constexpr std::uint32_t kernel_totals = 2;

static_assert(sizeof(KernelOwner) == 32);
static_assert(sizeof(KernelFlowKey) == 56);
static_assert(sizeof(KernelFlowSum) == 24);

}  // namespace daymark::egress
