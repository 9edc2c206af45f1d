#include <array>
#include <cerrno>
#include <climits>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/beast/core/error.hpp>
#include <poll.h>
#include <sys/socket.h>

#include "daymark/net/http/client_stream_internal.h"

namespace daymark::net::internal {

namespace {

using TcpEndpoints = std::vector<boost::asio::ip::tcp::endpoint>;

ClientStream::ErrorCode error_from(int number) {
  return {number, boost::system::system_category()};
}

TcpEndpoints resolve_host(const Url& url, ClientStream::ErrorCode& error) {
  const boost::asio::ip::address numeric = boost::asio::ip::make_address(url.host, error);
  if (!error) return {{numeric, url.port}};
  boost::asio::io_context io;
  const auto found =
      boost::asio::ip::tcp::resolver(io).resolve(url.host, std::to_string(url.port), error);
  return {found.begin(), found.end()};
}

ClientStream::ErrorCode pending_error(int socket) {
  int number = 0;
  socklen_t size = sizeof number;
  return error_from(::getsockopt(socket, SOL_SOCKET, SO_ERROR, &number, &size) == 0 ? number
                                                                                    : errno);
}

}  // namespace

void ClientStream::expires_after(Millis span) {
  deadline_ = std::chrono::steady_clock::now() + std::chrono::milliseconds(span.value);
}

ClientStream::ErrorCode ClientStream::connect(const Url& url, Millis timeout) {
  ErrorCode error;
  const TcpEndpoints endpoints = resolve_host(url, error);
  expires_after(timeout);
  for (const auto& endpoint : endpoints) {
    socket_.reset(
        ::socket(endpoint.protocol().family(), SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0));
    const auto size = static_cast<socklen_t>(endpoint.size());
    const bool has_begun =
        socket_.is_open() &&
        (::connect(socket_.get(), endpoint.data(), size) == 0 || errno == EINPROGRESS);
    error = has_begun ? wait(Progress::Wait::writable) : error_from(errno);
    if (!error) error = pending_error(socket_.get());
    if (!error || error == boost::beast::error::timeout) break;
  }
  if (!error) transport_.emplace(socket_.get());
  return error;
}

ClientStream::ErrorCode ClientStream::handshake() {
  return repeat([this] { return transport_->handshake(); }).error;
}

ClientStream::ErrorCode ClientStream::write(std::string_view bytes) {
  while (!bytes.empty()) {
    const Progress sent = repeat([&] { return transport_->write(bytes); });
    if (sent.error) return sent.error;
    bytes.remove_prefix(sent.bytes);
  }
  return {};
}

ClientStream::ErrorCode ClientStream::read_some(std::string& buffer) {
  std::array<char, 16384> piece{};
  const Progress got = repeat([&] { return transport_->read(piece); });
  buffer.append(piece.data(), got.bytes);
  return got.error;
}

ClientStream::ErrorCode ClientStream::wait(Progress::Wait event) const {
  const std::stop_callback wake(stop_, [this] { (void)::shutdown(socket_.get(), SHUT_RDWR); });
  const short events = event == Progress::Wait::readable ? POLLIN : POLLOUT;
  pollfd watched{socket_.get(), events, 0};
  while (true) {
    const auto left =
        std::chrono::ceil<std::chrono::milliseconds>(deadline_ - std::chrono::steady_clock::now());
    if (left.count() <= 0) return boost::beast::error::timeout;
    const int ready =
        ::poll(&watched, 1, static_cast<int>(std::min<std::int64_t>(left.count(), INT_MAX)));
    if (stop_.stop_requested()) return boost::asio::error::operation_aborted;
    if (ready > 0) return {};
    if (ready < 0 && errno != EINTR) return error_from(errno);
  }
}

bool ClientStream::is_quiet() const {
  pollfd watched{socket_.get(), POLLIN, 0};
  return !transport_->has_buffered_input() && ::poll(&watched, 1, 0) == 0;
}

/// A peer that never pauses must not outlast the deadline or a request to stop.
Progress ClientStream::repeat(const std::function<Progress()>& attempt) const {
  if (stop_.stop_requested()) return {.error = boost::asio::error::operation_aborted};
  if (std::chrono::steady_clock::now() > deadline_) return {.error = boost::beast::error::timeout};
  while (true) {
    const Progress out = attempt();
    if (out.wait == Progress::Wait::none) return out;
    if (const ErrorCode error = wait(out.wait)) return {.error = error};
  }
}

}  // namespace daymark::net::internal
