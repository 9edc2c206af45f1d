// Non-blocking reads and writes on a TCP socket, with or without TLS.
//
// OpenSSL uses the socket directly and frees its buffers when they are empty. Asio's TLS stream
// keeps 68 KB of buffers for each connection, which a server with many idle clients cannot afford.
#pragma once

#include <memory>
#include <span>
#include <string_view>

#include <boost/system/error_code.hpp>
#include <openssl/ssl.h>

namespace daymark::net::internal {

/// The result of one attempt.
struct Progress {
  enum class Wait { none, readable, writable };

  std::size_t bytes = 0;
  Wait wait = Wait::none;                ///< What to wait for before repeating the same call.
  boost::system::error_code error = {};  ///< asio::error::eof if the peer has finished.
};

/// Does not own the socket, and never raises SIGPIPE. Not thread-safe.
class Transport {
 public:
  enum class Side { client, server };

  explicit Transport(int socket);
  Transport(const Transport&) = delete;
  Transport& operator=(const Transport&) = delete;
  Transport(Transport&&) = delete;
  Transport& operator=(Transport&&) = delete;
  ~Transport() = default;

  /// Encrypts everything from now on. Returns false if OpenSSL has no memory.
  [[nodiscard]] bool start_tls(SSL_CTX* context, Side side);

  /// Null without TLS.
  [[nodiscard]] SSL* ssl() const { return ssl_.get(); }

  /// Requires TLS. `read` also performs the handshake if it is needed.
  [[nodiscard]] Progress handshake();
  [[nodiscard]] Progress read(std::span<char> into);
  [[nodiscard]] Progress write(std::string_view bytes);

  /// Whether input has left the socket, but has not been read yet.
  [[nodiscard]] bool has_buffered_input() const;

  /// Tells the peer that nothing more will be written (RFC 8446 §6.1).
  void end_output();

 private:
  [[nodiscard]] Progress tls_progress(int status, std::size_t bytes) const;

  int socket_;
  std::unique_ptr<SSL, decltype(&::SSL_free)> ssl_{nullptr, &::SSL_free};
};

}  // namespace daymark::net::internal
