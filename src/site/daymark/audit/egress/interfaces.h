// Reads the transmit counters of the network interfaces. Comparing them with the recorded flows
// shows how much the recorder missed.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "daymark/egress/record.h"

namespace daymark::egress {

class InterfaceCounters {
 public:
  /// `root` is prepended to /proc and /sys.
  explicit InterfaceCounters(std::string root = {});

  /// Returns the bytes that each interface sent since the previous call. If the machine has
  /// physical interfaces, only those are listed; otherwise all except loopback are. InfiniBand
  /// ports have names such as "mlx5_0/1".
  [[nodiscard]] std::vector<Interface> take();

 private:
  using Counts = std::map<std::string, std::uint64_t>;

  [[nodiscard]] Counts read() const;
  void read_devices(Counts& out) const;
  void read_infiniband(Counts& out) const;

  std::string root_;
  Counts last_;
};

}  // namespace daymark::egress
