#include "daymark/audit/egress/sockets.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <optional>

#include <linux/inet_diag.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <linux/tcp.h>
#include <sys/socket.h>

#include "daymark/egress/errors.h"
#include "daymark/net/descriptor.h"

namespace daymark::egress {

namespace {

/// The kernel returns at most 32 KiB per read.
constexpr std::size_t response_size_max = 65'536;
constexpr std::uint8_t state_listen = 10;  // TCP_LISTEN in include/net/tcp_states.h.

struct Request {
  nlmsghdr head;
  inet_diag_req_v2 query;
};

/// Reads a structure from the start of `bytes`. Returns nothing if they are too short.
template <class Structure>
std::optional<Structure> structure_at(ByteView bytes) {
  if (bytes.size() < sizeof(Structure)) return std::nullopt;
  Structure out{};
  std::memcpy(&out, bytes.data(), sizeof out);
  return out;
}

/// Netlink messages and attributes are aligned to four bytes.
constexpr std::size_t aligned(std::size_t size) {
  return (size + 3) & ~std::size_t{3};
}

ByteView after(ByteView bytes, std::size_t size) {
  return bytes.subspan(std::min(aligned(size), bytes.size()));
}

template <std::size_t N>
Address address_of_socket(std::uint8_t family, const __be32 (&words)[N]) {
  static_assert(sizeof words == 16);
  constexpr ByteArray<12> mapped{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF};
  Address out;
  std::memcpy(out.bytes.data(), words, sizeof words);
  out.is_v6 = family == AF_INET6;
  if (out.is_v6 && equal(ByteView(out.bytes).first(mapped.size()), mapped)) {
    ByteArray<16> inside{};
    std::copy(out.bytes.begin() + mapped.size(), out.bytes.end(), inside.begin());
    out = {inside, false};
  }
  return out;
}

std::uint16_t host_order(std::uint16_t port) {
  ByteArray<2> bytes{};
  std::memcpy(bytes.data(), &port, sizeof port);
  return get_big_endian<std::uint16_t>(bytes);
}

/// Older kernels return a shorter tcp_info.
Sum sent_in(ByteView attributes) {
  while (const auto head = structure_at<nlattr>(attributes)) {
    if (head->nla_len < sizeof(nlattr) || head->nla_len > attributes.size()) break;
    const ByteView content = attributes.subspan(sizeof(nlattr), head->nla_len - sizeof(nlattr));
    if (head->nla_type == INET_DIAG_INFO) {
      tcp_info info{};
      std::memcpy(&info, content.data(), std::min(sizeof info, content.size()));
      return {info.tcpi_bytes_acked, info.tcpi_segs_out};
    }
    attributes = after(attributes, head->nla_len);
  }
  return {};
}

std::optional<Socket> socket_in(ByteView message) {
  const auto found = structure_at<inet_diag_msg>(message);
  if (!found) return std::nullopt;
  Socket out;
  out.cookie = std::uint64_t{found->id.idiag_cookie[1]} << 32U | found->id.idiag_cookie[0];
  out.inode = found->idiag_inode;
  out.is_listening = found->idiag_state == state_listen;
  out.own = address_of_socket(found->idiag_family, found->id.idiag_src);
  out.peer = address_of_socket(found->idiag_family, found->id.idiag_dst);
  out.own_port = host_order(found->id.idiag_sport);
  out.peer_port = host_order(found->id.idiag_dport);
  out.sent = sent_in(after(message, sizeof(inet_diag_msg)));
  return out;
}

std::unexpected<Failure> netlink_error() {
  return refuse(errc::egress_tables, "sock_diag", net::os_error_text());
}

/// Parses one netlink response. Returns true at the end of the dump.
Outcome<bool> take_messages(ByteView response, std::vector<Socket>& out) {
  while (const auto head = structure_at<nlmsghdr>(response)) {
    const bool fits = head->nlmsg_len >= sizeof(nlmsghdr) && head->nlmsg_len <= response.size();
    if (!fits || head->nlmsg_type == NLMSG_DONE) return true;
    const ByteView content = response.subspan(sizeof(nlmsghdr), head->nlmsg_len - sizeof(nlmsghdr));
    if (head->nlmsg_type == NLMSG_ERROR) {
      const auto error = structure_at<nlmsgerr>(content);
      errno = error ? -error->error : EPROTO;
      return netlink_error();
    }
    if (auto socket = socket_in(content)) out.push_back(*std::move(socket));
    response = after(response, head->nlmsg_len);
  }
  return false;
}

Outcome<void> request_dump(int file, std::uint8_t family, std::uint8_t protocol) {
  Request request{};
  std::memset(&request, 0, sizeof request);
  request.head.nlmsg_len = sizeof request;
  request.head.nlmsg_type = SOCK_DIAG_BY_FAMILY;
  request.head.nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
  request.query.sdiag_family = family;
  request.query.sdiag_protocol = protocol;
  request.query.idiag_ext = 1U << (INET_DIAG_INFO - 1U);
  request.query.idiag_states = ~0U;
  if (::send(file, &request, sizeof request, 0) == static_cast<ssize_t>(sizeof request)) return {};
  return netlink_error();
}

Outcome<void> take_family(int file, std::vector<Socket>& out) {
  std::vector<Byte> buffer(response_size_max);
  for (bool last = false; !last;) {
    const ssize_t size = ::recv(file, buffer.data(), buffer.size(), 0);
    if (size < 0 && errno == EINTR) continue;
    if (size <= 0) return netlink_error();
    DAYMARK_TRY(last, take_messages(ByteView(buffer).first(static_cast<std::size_t>(size)), out));
  }
  return {};
}

}  // namespace

Outcome<std::vector<Socket>> read_sockets(std::uint8_t protocol) {
  const net::Descriptor kernel(::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_SOCK_DIAG));
  if (!kernel.is_open()) return netlink_error();
  std::vector<Socket> out;
  for (const int family : {AF_INET, AF_INET6}) {
    DAYMARK_CHECK(request_dump(kernel.get(), static_cast<std::uint8_t>(family), protocol));
    DAYMARK_CHECK(take_family(kernel.get(), out));
  }
  return out;
}

}  // namespace daymark::egress
