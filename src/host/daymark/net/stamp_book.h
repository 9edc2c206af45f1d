// Matches the kernel's transmit timestamps to the datagrams that were sent.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "daymark/net/udp.h"

namespace daymark::net {

/// The kernel numbers a socket's datagrams as they are sent, from 0 and modulo 2^32
/// (SOF_TIMESTAMPING_OPT_ID). Their timestamps can arrive in any order, late or never. This class
/// tracks one page, which is a run of consecutively numbered datagrams, and ignores all others.
class StampBook {
 public:
  /// Starts a new page of `count` sent datagrams. The first has the number that next() returned.
  void open(std::size_t count);

  /// Records the timestamp of datagram `number`. Returns false, and changes nothing, if that
  /// datagram is not on this page or already has one.
  bool take(std::uint32_t number, const Stamp& stamp);

  /// The timestamp of the datagram at this index in the page.
  [[nodiscard]] const std::optional<Stamp>& at(std::size_t index) const { return stamps_[index]; }

  /// How many timestamps of this page have not arrived.
  [[nodiscard]] std::size_t missing() const { return missing_; }

  /// The number that the next datagram will get.
  [[nodiscard]] std::uint32_t next() const { return next_; }

  /// Closes the page, because the kernel has restarted its numbering.
  void restart(std::uint32_t next = 0);

 private:
  std::uint32_t first_ = 0;
  std::uint32_t next_ = 0;
  std::size_t missing_ = 0;
  std::vector<std::optional<Stamp>> stamps_;
};

}  // namespace daymark::net
