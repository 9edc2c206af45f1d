// An HTTP server for the length of a test. Tests only.
#pragma once

#include <thread>

#include "daymark/net/http/http_server.h"

namespace daymark::authority::testing {

/// Serves on a thread for as long as it lives.
class Serving {
 public:
  explicit Serving(net::HttpHandler handler, net::DeferredRoute deferred = {})
      : server_(net::HttpServer::listen({.threads = 4, .deferred = std::move(deferred)},
                                        std::move(handler))
                    .value()),
        thread_([this] { server_.run(); }) {}

  Serving(const Serving&) = delete;
  Serving& operator=(const Serving&) = delete;
  Serving(Serving&&) = delete;
  Serving& operator=(Serving&&) = delete;

  ~Serving() {
    server_.stop();
    thread_.join();
  }

  [[nodiscard]] const net::HttpServer& server() const { return server_; }

  [[nodiscard]] std::string url() const { return server_.url(); }

 private:
  net::HttpServer server_;
  std::thread thread_;
};

}  // namespace daymark::authority::testing
