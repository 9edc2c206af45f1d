// The HTTP client's connection: blocking calls with a deadline.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <stop_token>

#include "daymark/base/units.h"
#include "daymark/net/descriptor.h"
#include "daymark/net/http/transport_internal.h"
#include "daymark/net/url.h"

namespace daymark::net::internal {

/// Calls fail with beast::error::timeout after the deadline. Not thread-safe.
class ClientStream {
 public:
  using ErrorCode = boost::system::error_code;

  /// A request to stop, from any thread, makes the current call and all later ones fail.
  explicit ClientStream(std::stop_token stop) : stop_(std::move(stop)) {}

  void expires_after(Millis span);

  /// Tries each address of the host. The deadline is set after its name has been resolved.
  [[nodiscard]] ErrorCode connect(const Url& url, Millis timeout);

  // The remaining functions require a connection.
  [[nodiscard]] Transport& transport() { return *transport_; }

  [[nodiscard]] ErrorCode handshake();
  [[nodiscard]] ErrorCode write(std::string_view bytes);
  /// Appends at least one byte to `buffer`.
  [[nodiscard]] ErrorCode read_some(std::string& buffer);
  /// Does not use the transport, so another thread may write meanwhile.
  [[nodiscard]] ErrorCode wait(Progress::Wait event) const;
  /// Whether the peer has neither sent anything nor closed the connection.
  [[nodiscard]] bool is_quiet() const;

 private:
  [[nodiscard]] Progress repeat(const std::function<Progress()>& attempt) const;

  std::stop_token stop_;
  std::chrono::steady_clock::time_point deadline_;
  Descriptor socket_;
  std::optional<Transport> transport_;
};

}  // namespace daymark::net::internal
