// Creates and accesses eBPF programs and maps through libbpf. This needs Linux, and either root or
// CAP_BPF and CAP_NET_ADMIN. Functions that return an Outcome fail with errc::bpf_refused and the
// kernel's error message.
//
// The first call that creates an object turns off libbpf's logging for the whole process.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include <linux/bpf.h>

#include "daymark/base/failure.h"
#include "daymark/net/descriptor.h"

namespace daymark::bpf {

struct MapSpec {
  bpf_map_type type{};
  std::uint32_t key_size = 0;
  std::uint32_t value_size = 0;
  std::uint32_t entries = 0;
  int inner = -1;                ///< For a map of maps, a template for the inner maps.
  const char* name = "daymark";  ///< At most 15 letters, digits and underscores.
};

[[nodiscard]] Outcome<net::Descriptor> make_map(const MapSpec& spec);

/// Creates a map that stores one value per socket. Accepted sockets inherit the listener's value.
[[nodiscard]] Outcome<net::Descriptor> make_socket_storage(std::uint32_t value_size);

struct ProgramSpec {
  bpf_prog_type type{};
  bpf_attach_type hook{};
  const char* name = "daymark";
};

[[nodiscard]] Outcome<net::Descriptor> load_program(const ProgramSpec& spec,
                                                    std::span<const bpf_insn> code);

/// Attaches a program to a cgroup and its descendants, and returns the link. The program is
/// detached when the link is closed, which also happens if the process crashes.
[[nodiscard]] Outcome<net::Descriptor> attach_program(int program, int group, bpf_attach_type hook);

/// Returns false if the program has been detached or its cgroup has been removed.
[[nodiscard]] bool is_attached(int link);

/// Inserts or replaces a value. For a map of maps, the call returns only when no running program
/// uses the old inner map.
[[nodiscard]] Outcome<void> put_value(int map, const void* key, const void* value);
/// Copies the value for `key`. Returns false if there is none.
[[nodiscard]] bool get_value(int map, const void* key, void* value);

/// Does nothing if there is nothing to remove.
[[nodiscard]] Outcome<void> remove_value(int map, const void* key);

/// Gets the key after `key`, or the first key if `key` is null. Returns false at the end. The order
/// is unspecified, and iteration restarts if `key` has been deleted in the meantime.
[[nodiscard]] bool next_key(int map, const void* key, void* next);

/// Removes all entries from the map and returns their number. `keys` and `values` are arrays of
/// `most` elements, which must be at least the map's capacity.
[[nodiscard]] Outcome<std::size_t> take_all(int map, std::size_t most, void* keys, void* values);

}  // namespace daymark::bpf
