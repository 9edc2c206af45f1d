// Serves POST /sync. A request without news waits here, without a thread of its own.
#pragma once

#include <memory>

#include "daymark/authority/authority.h"
#include "daymark/net/http/http_server.h"

namespace daymark::authority::sync {

/// How many requests one host's credential may have open at a time.
inline constexpr std::size_t open_requests_max = 8;

/// Thread-safe. The authority must be concurrent, and must outlive the server.
class Server {
 public:
  explicit Server(Authority& authority);
  Server(const Server&) = delete;
  Server& operator=(const Server&) = delete;
  Server(Server&&) = delete;
  Server& operator=(Server&&) = delete;
  /// Open requests get the status 503.
  ~Server();

  /// As net::DeferredRoute::start.
  void start(net::HttpRequest request, net::HttpReply reply, std::stop_token hurry);

 private:
  class Core;
  std::unique_ptr<Core> core_;
};

}  // namespace daymark::authority::sync
