// Finds the processes that have an accelerator open. Closing the gate does not affect them.
//
// The search misses file descriptors that are in transit on a Unix socket or held only by an
// io_uring.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/gate/kernel/device_gate.h"

namespace daymark::kernel {

struct Holder {
  std::uint32_t process = 0;
  std::uint32_t user = 0;
  std::string name;                   ///< The process name, with control characters replaced.
  std::string group;                  ///< Its cgroup (v2), such as "/user.slice"; empty if unknown.
  std::vector<DeviceNumber> devices;  ///< The devices that it has open or mapped, sorted.
};

struct Holders {
  std::vector<Holder> list;  ///< Sorted by process ID.
  std::size_t unseen = 0;    ///< The number of processes that this user may not inspect.
};

/// `proc` is the path of /proc. The search does not block on unresponsive file systems.
[[nodiscard]] Holders find_holders(std::span<const DeviceNumber> devices,
                                   const std::string& proc = "/proc");

}  // namespace daymark::kernel
