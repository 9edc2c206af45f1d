// What network interfaces sent by their own counters, whoever it was for: the measure for what a
// recorder saw.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "daymark/egress/record.h"

namespace daymark::egress {

class InterfaceCounters {
 public:
  /// `root` is put before /proc and /sys; empty for the machine itself.
  explicit InterfaceCounters(std::string root = {});

  /// What each sent since the last call; those with hardware behind them where there are such, else
  /// all but loopback. Ports of InfiniBand are named "mlx5_0/1".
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
