// Who holds an accelerator right now: what was open before the gate closed stays open.
//
// Not seen: descriptors that lie in a socket on their way to somebody, and those that only an
// io_uring holds.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/gate/kernel/device_gate.h"

namespace daymark::kernel {

struct Holder {
  std::uint32_t process = 0;
  std::uint32_t user = 0;
  std::string name;                   ///< as the process calls itself, fit for a terminal
  std::string group;                  ///< of version 2: "/user.slice/…"; empty where unknown
  std::vector<DeviceNumber> devices;  ///< open or mapped; sorted
};

struct Holders {
  std::vector<Holder> list;  ///< by process
  std::size_t unseen = 0;    ///< processes that this user may not look at
};

/// `proc` is /proc. Waits for no file system that hangs.
[[nodiscard]] Holders find_holders(std::span<const DeviceNumber> devices,
                                   const std::string& proc = "/proc");

}  // namespace daymark::kernel
