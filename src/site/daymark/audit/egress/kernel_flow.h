// What the programs in the kernel leave for the recorder, as it lies in their maps.
#pragma once

#include <array>
#include <cstdint>

#include "daymark/base/bytes.h"

namespace daymark::egress {

/// As long as the kernel's names of processes, with the zero that ends them.
using ProcessName = std::array<char, 16>;

/// Who made or connected a socket; beside the socket, for as long as it lives.
struct KernelOwner {
  std::uint64_t group;      ///< id of the control group
  std::uint32_t process;    ///< its id
  std::uint32_t connected;  ///< 1: asked for the connection itself; 0: was asked, or has none
  ProcessName name;
};

inline constexpr std::uint8_t kernel_flow_v6 = 1;
inline constexpr std::uint8_t kernel_flow_served = 2;

struct KernelFlowKey {
  ByteArray<16> address{};   ///< an IPv4 address has the first four
  ProcessName name{};        ///< empty where nobody is known for the socket
  std::uint64_t group = 0;   ///< of the process, else of the socket
  std::uint64_t cookie = 0;  ///< of the socket, where nobody is known for it
  std::uint16_t port = 0;    ///< there, or the own one where this side was asked; host order
  std::uint8_t protocol = 0;
  std::uint8_t marks = 0;      ///< kernel_flow_v6, kernel_flow_served
  std::uint16_t own_port = 0;  ///< where nobody is known for the socket; host order
  std::uint16_t none = 0;      ///< keys are compared byte by byte
};

struct KernelFlowSum {
  std::uint64_t bytes = 0;  ///< of IP packets
  std::uint64_t packets = 0;
  std::uint64_t process = 0;  ///< id of the one that was noted last; 0: unknown
};

/// Sums that stand outside the table, by their place in an array.
enum class KernelTotal : std::uint32_t { loopback, unheld };

inline constexpr std::uint32_t kernel_totals = 2;

static_assert(sizeof(KernelOwner) == 32);
static_assert(sizeof(KernelFlowKey) == 56);
static_assert(sizeof(KernelFlowSum) == 24);

}  // namespace daymark::egress
