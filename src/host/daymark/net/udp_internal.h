// The socket addresses and kernel timestamps that UdpSocket and UdpBatch share.
#pragma once

#include <array>
#include <cstdint>
#include <optional>

#include <sys/socket.h>

#include "daymark/net/endpoint.h"
#include "daymark/net/udp.h"

namespace daymark::net::internal {

/// An IPv4 or IPv6 socket address.
struct Address {
  sockaddr_storage storage{};
  socklen_t size = 0;

  [[nodiscard]] sockaddr* get() { return reinterpret_cast<sockaddr*>(&storage); }
};

[[nodiscard]] Address kernel_address(const Endpoint& endpoint);
[[nodiscard]] Endpoint plain_endpoint(const sockaddr_storage& from);

/// The real-time clock, read by the program.
[[nodiscard]] Stamp program_stamp();

/// Which sent packets are stamped: all, or those that carry a StampRequest.
enum class StampedSends { all, requested };

/// Enables timestamps in both directions, and returns false if the kernel does not support them.
/// Those of sent packets arrive on the error queue, numbered from 0 (SOF_TIMESTAMPING_OPT_ID).
/// Another call restarts the numbering.
[[nodiscard]] bool ask_for_stamps(int fd, StampedSends sends);

/// The control message that asks for the stamp of one packet.
struct StampRequest {
  StampRequest();
  alignas(cmsghdr) std::array<Byte, CMSG_SPACE(sizeof(std::uint32_t))> bytes{};
};

/// A packet's control data: its timestamp and, for a sent packet, its number.
struct Notice {
  std::optional<Stamp> stamp;
  std::optional<std::uint32_t> packet;
};

[[nodiscard]] Notice notice_of(msghdr& message);

}  // namespace daymark::net::internal
