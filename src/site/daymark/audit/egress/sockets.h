// Lists the sockets in the caller's network namespace through netlink (sock_diag(7)). Nothing is
// sent to the network.
#pragma once

#include <vector>

#include "daymark/egress/record.h"

namespace daymark::egress {

struct Socket {
  std::uint64_t cookie = 0;  ///< The kernel's unique ID for the socket.
  std::uint64_t inode = 0;   ///< The inode in /proc/PID/fd, or 0 if no process has it open.
  bool is_listening = false;
  Address own;
  Address peer;
  std::uint16_t own_port = 0;
  std::uint16_t peer_port = 0;
  Sum sent;  ///< For TCP, the bytes acknowledged and the segments sent.
};

/// Lists the IPv4 and IPv6 sockets of one protocol (IPPROTO_TCP or IPPROTO_UDP). IPv4-mapped
/// addresses are returned as IPv4. Errors: errc::egress_tables.
[[nodiscard]] Outcome<std::vector<Socket>> read_sockets(std::uint8_t protocol);

}  // namespace daymark::egress
