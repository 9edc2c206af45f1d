// Reads and writes the permits in the gate's eBPF maps.
#pragma once

#include <span>
#include <vector>

#include "daymark/gate/kernel/gate_layout_internal.h"
#include "daymark/gate/kernel/gate_objects_internal.h"
#include "daymark/gate/kernel/kernel_gate.h"
#include "daymark/os/bpf/kernel.h"

namespace daymark::kernel {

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
