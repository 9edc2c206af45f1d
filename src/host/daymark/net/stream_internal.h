// A TCP connection with or without TLS, for the HTTP client and server. Not installed.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include <boost/asio/ssl/context.hpp>
#include <boost/beast/core/tcp_stream.hpp>
#include <boost/beast/ssl/ssl_stream.hpp>

namespace daymark::net::internal {

/// An asynchronous stream in Asio's sense. It erases the types of buffers and handlers, so that the
/// templates for TLS and timeouts are compiled once and not again for every HTTP operation.
/// Handlers run on the socket's executor. Not thread-safe.
class Stream {
 public:
  using executor_type = boost::beast::tcp_stream::executor_type;
  using Done = std::move_only_function<void(boost::system::error_code)>;
  using Transferred = std::move_only_function<void(boost::system::error_code, std::size_t)>;

  /// Speaks TLS unless `tls` is null.
  Stream(boost::asio::ip::tcp::socket socket, boost::asio::ssl::context* tls)
      : tcp_(std::move(socket)) {
    if (tls != nullptr) tls_.emplace(tcp_, *tls);
  }

  Stream(const Stream&) = delete;
  Stream& operator=(const Stream&) = delete;
  Stream(Stream&&) = delete;
  Stream& operator=(Stream&&) = delete;
  ~Stream() = default;

  [[nodiscard]] executor_type get_executor() { return tcp_.get_executor(); }

  /// The connection below TLS, which has the timeouts.
  [[nodiscard]] boost::beast::tcp_stream& tcp() { return tcp_; }

  /// Null without TLS.
  [[nodiscard]] SSL* ssl() { return tls_ ? tls_->native_handle() : nullptr; }

  /// Requires TLS.
  void async_handshake(boost::asio::ssl::stream_base::handshake_type side, Done done) {
    tls_->async_handshake(side, std::move(done));
  }

  /// Requires TLS.
  void async_shutdown(Done done) { tls_->async_shutdown(std::move(done)); }

  template <class Buffers>
  void async_read_some(const Buffers& buffers, Transferred done) {
    read(listed<boost::asio::mutable_buffer>(buffers), std::move(done));
  }

  template <class Buffers>
  void async_write_some(const Buffers& buffers, Transferred done) {
    write(listed<boost::asio::const_buffer>(buffers), std::move(done));
  }

 private:
  template <class Buffer, class Buffers>
  static std::vector<Buffer> listed(const Buffers& buffers) {
    return {boost::asio::buffer_sequence_begin(buffers), boost::asio::buffer_sequence_end(buffers)};
  }

  void read(const std::vector<boost::asio::mutable_buffer>& buffers, Transferred done) {
    if (tls_) return tls_->async_read_some(buffers, std::move(done));
    tcp_.async_read_some(buffers, std::move(done));
  }

  void write(const std::vector<boost::asio::const_buffer>& buffers, Transferred done) {
    if (tls_) return tls_->async_write_some(buffers, std::move(done));
    tcp_.async_write_some(buffers, std::move(done));
  }

  boost::beast::tcp_stream tcp_;
  std::optional<boost::beast::ssl_stream<boost::beast::tcp_stream&>> tls_;
};

}  // namespace daymark::net::internal
