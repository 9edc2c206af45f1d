// The interface of the device gate, which decides who may open an accelerator's device files. It
// also applies to programs that bypass the other gates.
//
// Access is denied by default. A permit lets one cgroup and its descendants open the devices until
// it expires. The kernel enforces the expiry, even if the process that issued the permit has died.
// Files that are already open stay open.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"

namespace daymark::kernel {

/// The ID of a cgroup (v2), which is the inode number of its directory.
struct GroupId {
  std::uint64_t value = 0;
  friend constexpr auto operator<=>(const GroupId&, const GroupId&) = default;
};

struct DeviceNumber {
  std::uint32_t major = 0;
  std::uint32_t minor = 0;
  friend constexpr auto operator<=>(const DeviceNumber&, const DeviceNumber&) = default;
};

/// A wildcard that matches every minor number.
inline constexpr std::uint32_t any_minor = 0xFFFF'FFFF;

/// An attempt to open an accelerator without a permit.
struct Attempt {
  GroupId group;
  DeviceNumber device;
  std::uint32_t process = 0;
  std::uint32_t user = 0;
  bool refused = true;  ///< False if it was allowed because the gate was open to all.
  Millis ago{};         ///< How long before the call of attempts() it happened.
  /// The process name, with control characters replaced.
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

  /// Sets the cgroup's permit to expire after `life`. Zero revokes it. All methods fail with
  /// errc::bpf_refused.
  [[nodiscard]] virtual Outcome<void> permit(GroupId group, Millis life) = 0;

  /// Like permit, but the permit does not open the excluded devices. Attempts to open them are not
  /// recorded. A permit that release 0.2.0 or earlier issued keeps opening all devices for as long
  /// as it is renewed. The default is for gates that cannot tell devices apart.
  [[nodiscard]] virtual Outcome<void> permit_except(GroupId group, Millis life,
                                                    std::span<const DeviceNumber> /*excluded*/) {
    return permit(group, life);
  }

  /// Allows every process to open the devices until further notice, for observe-only mode. Attempts
  /// without a permit are still recorded. Closing the gate again keeps existing permits.
  [[nodiscard]] virtual Outcome<void> open_to_all(bool open) = 0;

  /// The attempts since the previous call, oldest first. If the buffer has filled up in between,
  /// the newest attempts are dropped and counted in `lost`.
  struct Attempts {
    std::vector<Attempt> list;
    std::uint64_t lost = 0;
  };

  [[nodiscard]] virtual Outcome<Attempts> attempts() = 0;
};

}  // namespace daymark::kernel
