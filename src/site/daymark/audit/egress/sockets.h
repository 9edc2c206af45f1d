// The kernel's list of sockets, asked over netlink (sock_diag(7)). Linux only; sees the network
// namespace of the caller alone. Sends nothing to the network.
#pragma once

#include <vector>

#include "daymark/egress/record.h"

namespace daymark::egress {

struct Socket {
  std::uint64_t cookie = 0;  ///< names it for its life
  std::uint64_t inode = 0;   ///< by which processes hold it; 0 once none does
  bool is_listening = false;
  Address own;
  Address peer;
  std::uint16_t own_port = 0;
  std::uint16_t peer_port = 0;
  Sum sent;  ///< of TCP: bytes that the peer acknowledged, and segments
};

/// Those of one protocol (IPPROTO_TCP, IPPROTO_UDP), of IPv4 and IPv6. An IPv4 address that an IPv6
/// socket speaks to is given as such. Errors: errc::egress_tables.
[[nodiscard]] Outcome<std::vector<Socket>> read_sockets(std::uint8_t protocol);

}  // namespace daymark::egress
