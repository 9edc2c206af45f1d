#include "daymark/net/one_shot_listener.h"

#include <array>
#include <cerrno>
#include <climits>

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>

#include "daymark/net/errors.h"
#include "daymark/net/udp_internal.h"

namespace daymark::net {

Outcome<OneShotListener> OneShotListener::listen(const Endpoint& address, bool allow_public) {
  const std::string subject = print_endpoint(address);
  if (!is_loopback(address) && !allow_public) return refuse(errc::net_address_public, subject);
  OneShotListener out;
  out.socket_.reset(
      ::socket(address.ipv6 ? AF_INET6 : AF_INET, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  const int socket = out.socket_.get();
  constexpr int on = 1;
  constexpr int patience_s = 10;
  internal::Address bound = internal::kernel_address(address);
  // The kernel caps the backlog. SOMAXCONN is only 128 in the C library of release builds, and a
  // full queue switches to SYN cookies, which bypass TCP_DEFER_ACCEPT.
  const bool is_listening =
      ::setsockopt(socket, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0 &&
      ::setsockopt(socket, IPPROTO_TCP, TCP_DEFER_ACCEPT, &patience_s, sizeof patience_s) == 0 &&
      ::bind(socket, bound.get(), bound.size) == 0 && ::listen(socket, INT_MAX) == 0 &&
      ::getsockname(socket, bound.get(), &bound.size) == 0;
  if (!is_listening) {
    const Errc code = errno == EADDRINUSE ? errc::net_address_in_use : errc::net_not_listening;
    return refuse(code, subject, os_error_text());
  }
  out.local_ = internal::plain_endpoint(bound.storage);
  return out;
}

void OneShotListener::serve_one(const Handler& handler, Millis timeout) const {
  pollfd watched{socket_.get(), POLLIN, 0};
  if (::poll(&watched, 1, static_cast<int>(timeout.value)) <= 0) return;
  internal::Address peer{.size = sizeof(sockaddr_storage)};
  const Descriptor client(
      ::accept4(socket_.get(), peer.get(), &peer.size, SOCK_CLOEXEC | SOCK_NONBLOCK));
  std::array<char, 4096> request{};
  const ssize_t size =
      client.is_open() ? ::recv(client.get(), request.data(), request.size(), 0) : 0;
  if (size <= 0) return;
  const std::string reply = handler(internal::plain_endpoint(peer.storage),
                                    {request.data(), static_cast<std::size_t>(size)});
  // A client that has gone needs no reply.
  (void)::send(client.get(), reply.data(), reply.size(), MSG_NOSIGNAL);
}

}  // namespace daymark::net
