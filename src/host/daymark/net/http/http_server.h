// A small HTTP/1.1 server: bounded in size, time and connections; callbacks inside, plain values
// outside.
//
//   DAYMARK_TRY(auto server, HttpServer::listen({}, [](const HttpRequest&) { return … }));
//   const StopSignals signals([&] { server.stop(); });
//   server.run();
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <stop_token>
#include <string>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/net/http/http.h"
#include "daymark/net/tls.h"

namespace daymark::net {

/// Answers one request. Runs on the thread of run(), or on a pool if `threads` > 1. What it
/// throws becomes a 500 without detail.
using HttpHandler = std::function<HttpResponse(const HttpRequest&)>;

/// Sends the response to one request. Call it once, from any thread. It does nothing if the
/// connection or the server has gone.
using HttpReply = std::function<void(HttpResponse)>;

/// Handles a route whose requests may wait for a long time, without a thread for each.
struct DeferredRoute {
  /// Both functions run on the thread of run(), and must not block.
  std::function<bool(const HttpRequest&)> matches;
  /// `hurry` is signalled if the client sends more bytes or disconnects, or if the server stops.
  std::function<void(HttpRequest request, HttpReply reply, std::stop_token hurry)> start;
};

struct HttpServerOptions {
  std::string address = "127.0.0.1";  ///< numeric
  std::uint16_t port = 0;             ///< 0: any free one, see HttpServer::port
  bool allow_public = false;          ///< whether another address than loopback may be used
  TlsIdentity tls = {};               ///< empty: plain HTTP; renewed files are taken up
  std::size_t header_max = 16UL << 10;
  std::size_t body_max = 1UL << 20;
  /// A further connection replaces one whose request is overdue by `patience_when_full`, or else
  /// is closed at once.
  std::size_t connections_max = 256;
  Millis request_timeout = seconds(30);  ///< for a whole request, and between two of a connection
  Millis stop_timeout = seconds(3);      ///< for answers that are under way when stop is called
  unsigned threads = 1;                  ///< with 1 the handler needs no locks
  DeferredRoute deferred = {};
  Millis patience_when_full = seconds(5);
  /// While unanswered requests hold this many bytes together, requests above 32 KiB get 503.
  std::size_t buffered_max = 256UL << 20;
  std::size_t queued_max = 1024;  ///< Requests that may wait for the pool. Further ones get 503.
  /// Threads for TLS handshakes. With 0 they run on the thread of run(), like all other I/O.
  unsigned handshake_threads = 0;
};

/// TLS 1.3 where it has an identity, else plain HTTP: for loopback and for what is public anyway.
/// Refuses by itself, before the handler: 400 malformed, 421 for a Host other than localhost or an
/// address (unless it has TLS or `allow_public`), 413 body and 431 header too large; slow
/// clients, and those that speak no TLS 1.3, are cut off.
class HttpServer {
 public:
  /// Binds and listens; connections wait until run(). Errors: errc::net_address_malformed,
  /// errc::net_address_public, errc::net_address_in_use, errc::net_not_listening; with an identity
  /// errc::secret_exposed, errc::net_tls_identity and those of read_file.
  [[nodiscard]] static Outcome<HttpServer> listen(const HttpServerOptions& options,
                                                  HttpHandler handler);

  HttpServer(HttpServer&&) noexcept;
  HttpServer& operator=(HttpServer&&) noexcept;
  HttpServer(const HttpServer&) = delete;
  HttpServer& operator=(const HttpServer&) = delete;
  ~HttpServer();

  [[nodiscard]] std::uint16_t port() const;
  /// "http://127.0.0.1:8080", or https.
  [[nodiscard]] std::string url() const;

  /// Serves until stop(). Returns when answers under way are sent or stop_timeout is over.
  void run();

  /// Ends run(), also one that has not begun. From any thread, any number of times; not from inside
  /// a signal handler (use StopSignals).
  void stop();

 private:
  struct Core;
  explicit HttpServer(std::unique_ptr<Core> core);

  std::unique_ptr<Core> core_;
};

}  // namespace daymark::net
