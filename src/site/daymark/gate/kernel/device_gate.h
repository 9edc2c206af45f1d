// The gate below all others: who may open an accelerator's device files.
//
// Closed is the normal state. A permit lets one control group, and all below it, open them until
// its end, which the kernel keeps by itself: also when whoever gave it is dead. What is open stays
// open: descriptors are not taken back.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::kernel {

/// A control group of version 2, by the number of its folder.
struct GroupId {
  std::uint64_t value = 0;
  friend constexpr auto operator<=>(const GroupId&, const GroupId&) = default;
};

struct DeviceNumber {
  std::uint32_t major = 0;
  std::uint32_t minor = 0;
  friend constexpr auto operator<=>(const DeviceNumber&, const DeviceNumber&) = default;
};

/// In place of a minor number: all of them.
inline constexpr std::uint32_t any_minor = 0xFFFF'FFFF;

/// Somebody opened an accelerator without a permit, or tried to.
struct Attempt {
  GroupId group;
  DeviceNumber device;
  std::uint32_t process = 0;
  std::uint32_t user = 0;
  bool refused = true;  ///< false: let through, since the gate was open to all
  Millis ago{};         ///< before the call that told it
  /// As the process calls itself; what would steer a terminal is replaced.
  std::string name = {};  // NOLINT(readability-redundant-member-init)
};

/// Not thread-safe.
class DeviceGate {
 public:
  DeviceGate() = default;
  DeviceGate(const DeviceGate&) = delete;
  DeviceGate& operator=(const DeviceGate&) = delete;
  DeviceGate(DeviceGate&&) = delete;
  DeviceGate& operator=(DeviceGate&&) = delete;
  virtual ~DeviceGate() = default;

  /// Replaces the group's permit; 0 ends it now. Errors of all: errc::bpf_refused.
  [[nodiscard]] virtual Outcome<void> permit(GroupId group, Millis life) = 0;

  /// Open to all, and without end: for chips that only observe. Attempts without a permit are still
  /// noted. Closing it leaves the permits of groups.
  [[nodiscard]] virtual Outcome<void> open_to_all(bool open) = 0;

  /// What happened since the last call, oldest first. Where nobody called for long the newest are
  /// lost, and `lost` counts them.
  struct Attempts {
    std::vector<Attempt> list;
    std::uint64_t lost = 0;
  };

  [[nodiscard]] virtual Outcome<Attempts> attempts() = 0;
};

}  // namespace daymark::kernel
