#include <cerrno>

#include <boost/asio/error.hpp>
#include <boost/asio/ssl/error.hpp>
#include <netinet/tcp.h>
#include <openssl/err.h>
#include <sys/socket.h>

#include "daymark/net/http/transport_internal.h"

namespace daymark::net::internal {

namespace {

bool would_block() {
  return errno == EAGAIN || errno == EINTR;
}

Progress socket_progress(ssize_t result, Progress::Wait wait) {
  if (result > 0) return {.bytes = static_cast<std::size_t>(result)};
  if (result == 0) return {.error = boost::asio::error::eof};
  if (would_block()) return {.wait = wait};
  return {.error = {errno, boost::system::system_category()}};
}

int socket_of(BIO* bio) {
  return *static_cast<const int*>(::BIO_get_data(bio));
}

int bio_result(BIO* bio, ssize_t result, int direction) {
  ::BIO_clear_flags(bio, BIO_FLAGS_RWS | BIO_FLAGS_SHOULD_RETRY);
  if (result < 0 && would_block()) ::BIO_set_flags(bio, direction | BIO_FLAGS_SHOULD_RETRY);
  return static_cast<int>(result);
}

int bio_read(BIO* bio, char* into, int size) {
  const ssize_t got = ::recv(socket_of(bio), into, static_cast<std::size_t>(size), MSG_DONTWAIT);
  return bio_result(bio, got, BIO_FLAGS_READ);
}

int bio_write(BIO* bio, const char* bytes, int size) {
  const ssize_t sent =
      ::send(socket_of(bio), bytes, static_cast<std::size_t>(size), MSG_DONTWAIT | MSG_NOSIGNAL);
  return bio_result(bio, sent, BIO_FLAGS_WRITE);
}

long bio_control(BIO* /*bio*/, int command, long /*number*/, void* /*pointer*/) {
  return command == BIO_CTRL_FLUSH ? 1 : 0;
}

/// OpenSSL's own socket BIO calls write(2), which raises SIGPIPE.
BIO_METHOD* make_socket_method() {
  BIO_METHOD* const out = ::BIO_meth_new(::BIO_get_new_index() | BIO_TYPE_SOURCE_SINK, "socket");
  if (out == nullptr) return nullptr;
  ::BIO_meth_set_read(out, bio_read);
  ::BIO_meth_set_write(out, bio_write);
  ::BIO_meth_set_ctrl(out, bio_control);
  return out;
}

/// SSL_get_error reads both, so neither may be left over from an earlier call.
void clear_errors() {
  ::ERR_clear_error();
  errno = 0;
}

}  // namespace

Transport::Transport(int socket) : socket_(socket) {
  const int on = 1;
  (void)::setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
}

bool Transport::start_tls(SSL_CTX* context, Side side) {
  static const BIO_METHOD* const method = make_socket_method();
  ssl_.reset(::SSL_new(context));
  BIO* const bio = ssl_ && method != nullptr ? ::BIO_new(method) : nullptr;
  if (bio == nullptr) return false;
  ::BIO_set_data(bio, &socket_);
  ::SSL_set_bio(ssl(), bio, bio);
  ::SSL_ctrl(ssl(), SSL_CTRL_MODE, SSL_MODE_RELEASE_BUFFERS | SSL_MODE_ENABLE_PARTIAL_WRITE,
             nullptr);
  ::SSL_set_read_ahead(ssl(), 1);
  side == Side::server ? ::SSL_set_accept_state(ssl()) : ::SSL_set_connect_state(ssl());
  return true;
}

Progress Transport::handshake() {
  clear_errors();
  return tls_progress(::SSL_do_handshake(ssl()), 0);
}

Progress Transport::read(std::span<char> into) {
  if (!ssl_) {
    return socket_progress(::recv(socket_, into.data(), into.size(), MSG_DONTWAIT),
                           Progress::Wait::readable);
  }
  clear_errors();
  std::size_t got = 0;
  const int status = ::SSL_read_ex(ssl(), into.data(), into.size(), &got);
  return tls_progress(status, got);
}

Progress Transport::write(std::string_view bytes) {
  if (!ssl_) {
    return socket_progress(::send(socket_, bytes.data(), bytes.size(), MSG_DONTWAIT | MSG_NOSIGNAL),
                           Progress::Wait::writable);
  }
  clear_errors();
  std::size_t sent = 0;
  const int status = ::SSL_write_ex(ssl(), bytes.data(), bytes.size(), &sent);
  return tls_progress(status, sent);
}

bool Transport::has_buffered_input() const {
  return ssl_ && ::SSL_has_pending(ssl()) == 1;
}

void Transport::end_output() {
  if (ssl_) (void)::SSL_shutdown(ssl());
  (void)::shutdown(socket_, SHUT_WR);
}

Progress Transport::tls_progress(int status, std::size_t bytes) const {
  if (status == 1) return {.bytes = bytes};
  const int system_error = errno;
  switch (::SSL_get_error(ssl(), status)) {
    case SSL_ERROR_WANT_READ: return {.wait = Progress::Wait::readable};
    case SSL_ERROR_WANT_WRITE: return {.wait = Progress::Wait::writable};
    case SSL_ERROR_ZERO_RETURN: return {.error = boost::asio::error::eof};
    default: break;
  }
  const auto tls_error = static_cast<int>(::ERR_get_error());
  if (tls_error != 0) return {.error = {tls_error, boost::asio::error::get_ssl_category()}};
  if (system_error != 0) return {.error = {system_error, boost::system::system_category()}};
  return {.error = boost::asio::ssl::error::stream_truncated};
}

}  // namespace daymark::net::internal
