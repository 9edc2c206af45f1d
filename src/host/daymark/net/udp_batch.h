// Sends and receives many datagrams per system call, with kernel timestamps, for a busy beacon.
#pragma once

#include <cstddef>
#include <memory>
#include <optional>
#include <span>

#include "daymark/base/bytes.h"
#include "daymark/base/failure.h"
#include "daymark/net/udp.h"

namespace daymark::net {

/// The maximum number of datagrams per call.
inline constexpr std::size_t udp_batch_max = 64;

/// In a longer batch, only every fourth datagram is timestamped, because that adds a third to the
/// cost of sending it.
inline constexpr std::size_t udp_stamp_stride = 4;

/// A datagram to send. `content` must be valid until send() returns.
struct Outgoing {
  Endpoint to;
  ByteView content;
};

/// A bound socket that receives and sends in batches. One thread at a time.
class UdpBatch {
 public:
  /// Takes ownership of the socket. Datagrams longer than `datagram_max` are dropped, not
  /// truncated.
  UdpBatch(UdpSocket socket, std::size_t datagram_max);
  UdpBatch(UdpBatch&&) noexcept;
  UdpBatch& operator=(UdpBatch&&) noexcept;
  UdpBatch(const UdpBatch&) = delete;
  UdpBatch& operator=(const UdpBatch&) = delete;
  ~UdpBatch();

  [[nodiscard]] const Endpoint& local() const { return socket_.local(); }

  /// Waits up to `timeout` for a datagram, and returns those that have arrived, at most
  /// udp_batch_max. The views are valid until the next call. Errors: errc::net_io.
  [[nodiscard]] Outcome<std::span<const Datagram>> receive(Millis timeout);

  /// Sends at most udp_batch_max datagrams. Returns the time at which each left, or nothing for one
  /// that could not be sent, which does not affect the others. In a batch of up to
  /// udp_stamp_stride, each has its own kernel timestamp. In a longer one, each has that of the
  /// last timestamped datagram, at most three earlier. If the kernel gives none in time, the
  /// clock's reading from before the call is used. A time that is too early can only make a round
  /// trip look longer. The result is valid until the next call.
  [[nodiscard]] std::span<const std::optional<Stamp>> send(std::span<const Outgoing> datagrams);

 private:
  struct Space;

  [[nodiscard]] Outcome<std::span<const Datagram>> take();
  [[nodiscard]] std::size_t send_run(std::size_t from, std::size_t end);
  void collect(std::size_t count);
  [[nodiscard]] bool collect_once();
  void renumber();

  UdpSocket socket_;
  std::unique_ptr<Space> space_;
};

}  // namespace daymark::net
