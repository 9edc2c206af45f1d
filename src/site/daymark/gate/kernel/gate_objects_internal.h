// Creates the gate's eBPF program and maps, or finds those that an earlier process left behind.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/gate/kernel/gate_layout_internal.h"
#include "daymark/gate/kernel/kernel_gate.h"
#include "daymark/net/descriptor.h"
#include "daymark/os/bpf/kernel.h"

namespace daymark::kernel {

struct GateObjects {
  net::Descriptor program;
  net::Descriptor devices;
  net::Descriptor permits;
  net::Descriptor numbers;
  net::Descriptor attempts;
  /// A gate of release 0.2.0 or earlier lacks these two until load_gate has upgraded it.
  net::Descriptor bits;
  net::Descriptor excluded;
};

/// Opens the maps of a gate program. Returns nothing if it is some other program, or if its maps
/// have a layout that this version does not use.
[[nodiscard]] std::optional<GateObjects> objects_of(net::Descriptor program);

/// Loads the first of this version's programs that the kernel accepts. It keeps the maps that
/// `gate` has, creates the others, and replaces the program if it differs. It attaches nothing.
/// Errors: errc::bpf_refused without the privileges, and otherwise errc::enforce_kernel.
[[nodiscard]] Outcome<void> load_gate(GateObjects& gate);

/// Opens a cgroup's directory.
[[nodiscard]] net::Descriptor open_directory(const std::string& directory);

/// Returns the gate that is attached directly to the cgroup, if any. `group` is a file descriptor
/// for its directory. Errors: errc::bpf_refused.
[[nodiscard]] Outcome<std::optional<GateObjects>> attached_gate(int group);

/// Attaches the gate and detaches any other Daymark gate from the cgroup. Returns true if the
/// cgroup had no gate before. Errors: errc::bpf_refused.
[[nodiscard]] Outcome<bool> attach_gate(int group, const GateObjects& gate);

/// Detaches every Daymark gate. Returns false if there was none. Errors: errc::bpf_refused.
[[nodiscard]] Outcome<bool> detach_gates(int group);

/// Returns true if the parent of the directory `pins` is on a BPF file system.
[[nodiscard]] bool has_bpffs(const std::string& pins);

/// Returns the pinned gate, or nothing if there is none or if a user other than root could have
/// pinned it.
[[nodiscard]] std::optional<GateObjects> pinned_gate(const std::string& pins);

/// Errors: errc::enforce_pins, errc::bpf_refused.
[[nodiscard]] Outcome<void> pin_objects(const std::string& pins, const GateObjects& gate);

/// Does nothing if there is nothing to remove.
void remove_pins(const std::string& pins);

// Reads and writes the permits in the gate's eBPF maps.

/// Reads the same clock as the eBPF program.
[[nodiscard]] std::uint64_t nanos_since_boot();
[[nodiscard]] Millis to_millis(std::uint64_t nanos);

/// Returns the keys of a map. The result is complete only if the map is not modified meanwhile.
template <class Key>
std::vector<Key> keys_of(int map) {
  std::vector<Key> out;
  Key key{};
  for (bool more = bpf::next_key(map, nullptr, &key); more && out.size() < permits_max;
       more = bpf::next_key(map, &out.back(), &key)) {
    out.push_back(key);
  }
  return out;
}

/// Returns the time until the cgroup's own permit expires, or zero if it has none.
[[nodiscard]] Millis permit_left(const GateObjects& gate, GroupId group);

/// Returns the unexpired permits, sorted by cgroup ID.
[[nodiscard]] std::vector<Permit> permits_of(const GateObjects& gate);

/// See DeviceGate::permit_except. Only one process at a time may exclude devices.
[[nodiscard]] Outcome<void> put_permit(const GateObjects& gate, GroupId group, Millis life,
                                       std::span<const DeviceNumber> excluded = {});

}  // namespace daymark::kernel
