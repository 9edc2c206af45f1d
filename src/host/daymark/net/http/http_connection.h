// An HTTP client that keeps its connection open between requests.
#pragma once

#include <memory>
#include <span>

#include "daymark/net/http/http_client.h"

namespace daymark::net {

namespace internal {
class ClientStream;
}

struct HttpCall {
  std::string_view method;
  std::string url;
  HttpContent content = {};
  HttpLimits limits = {};
  /// Asks a server that holds its response back to send it now. The client sends an empty line,
  /// which HttpServer understands, and which other servers and proxies ignore (RFC 9112 §2.2).
  std::stop_token hurry = {};
  std::span<const HttpHeader> headers = {};  ///< These are sent in addition to the usual ones.
  /// Also accepts TLS 1.2 with forward secrecy and AEAD, for BMCs that have nothing newer.
  bool accepts_tls12 = false;
  /// Ignores the certificate's dates if its key is pinned. A BMC may create its certificate before
  /// its clock is set.
  bool pin_needs_no_dates = false;
};

/// Connects when it is needed. All URLs must name the same server. Not thread-safe.
class HttpConnection {
 public:
  /// A request to stop, from any thread, makes the current call and all later ones fail.
  explicit HttpConnection(HttpAccess access, std::stop_token stop = {});
  HttpConnection(const HttpConnection&) = delete;
  HttpConnection& operator=(const HttpConnection&) = delete;
  HttpConnection(HttpConnection&&) = delete;
  HttpConnection& operator=(HttpConnection&&) = delete;
  ~HttpConnection();

  /// Sends the request once. Errors: those of http_send.
  [[nodiscard]] Outcome<HttpResponse> send(const HttpCall& call);
  void close();

 private:
  HttpAccess access_;
  std::stop_token stop_;
  std::unique_ptr<internal::ClientStream> stream_;
};

}  // namespace daymark::net
