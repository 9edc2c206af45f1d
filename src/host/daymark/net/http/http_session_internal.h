// The open connections of an HTTP server. One thread does all their I/O, except for TLS handshakes.
#pragma once

#include <array>
#include <list>
#include <optional>

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/thread_pool.hpp>

#include "daymark/base/mutex.h"
#include "daymark/net/http/http_server.h"
#include "daymark/net/http/transport_internal.h"

namespace daymark::net::internal {

class Session;
using Sessions = std::list<std::shared_ptr<Session>>;

/// Lets a reply outlive its server.
struct ReplyChannel {
  Mutex mutex;
  /// Null once the server has gone.
  boost::asio::io_context* io DAYMARK_GUARDED_BY(mutex) = nullptr;
};

/// Only the thread that runs `io` may change it.
struct ServerState {
  ServerState(HttpServerOptions chosen, HttpHandler answer);
  ServerState(const ServerState&) = delete;
  ServerState& operator=(const ServerState&) = delete;
  ServerState(ServerState&&) = delete;
  ServerState& operator=(ServerState&&) = delete;
  ~ServerState();

  /// Whether another connection fits, if necessary after closing the slowest one.
  [[nodiscard]] bool make_room();
  /// Speaks TLS unless `tls` is null.
  void serve(boost::asio::ip::tcp::socket socket, std::string peer, SSL_CTX* tls);
  /// Closes each connection, after its response if it has sent a complete request.
  void stop();

  HttpServerOptions options;
  HttpHandler handler;
  boost::asio::io_context io{1};
  std::shared_ptr<ReplyChannel> replies = std::make_shared<ReplyChannel>();
  Sessions waiting;    ///< They wait for their client. The one that has waited longest is first.
  Sessions answering;  ///< They wait for a handler, or write its response.
  std::size_t buffered = 0;  ///< Bytes of the requests that have no response yet.
  std::size_t queued = 0;    ///< Requests in `pool`.
  bool is_stopping = false;
  std::array<char, 16384> scratch{};
  std::optional<boost::asio::thread_pool> pool;
  std::optional<boost::asio::thread_pool> handshakes;
};

}  // namespace daymark::net::internal
