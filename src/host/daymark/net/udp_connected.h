// A UDP socket with one peer. It is for ranging, which needs the lowest latency.
#pragma once

#include <optional>
#include <string>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/net/descriptor.h"
#include "daymark/net/endpoint.h"

namespace daymark::net {

/// On a connected socket, the kernel caches the route, which saves half a microsecond per round
/// trip, and drops packets from other addresses and ports. There are no timestamps. Not
/// thread-safe.
class ConnectedUdp {
 public:
  /// `peer` is numeric. Errors (subject: the peer): errc::net_address_malformed,
  /// errc::net_unreachable.
  [[nodiscard]] static Outcome<ConnectedUdp> open(const std::string& peer);

  [[nodiscard]] const Endpoint& peer() const { return peer_; }

  /// Sends one packet. A closed port at the peer is not an error, because it may open again. Errors
  /// (subject: the peer): errc::net_io.
  [[nodiscard]] Outcome<void> send(ByteView content);

  /// Returns a packet that has arrived, as a view of `buffer`, without waiting. A packet longer
  /// than `buffer` is dropped, not truncated. Errors (subject: the peer): errc::net_io.
  [[nodiscard]] Outcome<std::optional<ByteView>> take(MutableBytes buffer);

  /// Like take(), but waits for at most `timeout`.
  [[nodiscard]] Outcome<std::optional<ByteView>> receive(MutableBytes buffer, Millis timeout);

 private:
  ConnectedUdp() = default;

  Descriptor socket_;
  Endpoint peer_;
};

}  // namespace daymark::net
