// Programs and maps in the kernel, by the system call bpf(2). Linux only; needs the right to load
// programs (root, or CAP_BPF and CAP_NET_ADMIN).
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
  int inner = -1;                ///< for a map of maps: one such as it will hold
  const char* name = "daymark";  ///< at most 15 letters, digits and underscores; so are programs'
};

/// Errors of all: errc::bpf_refused with what the kernel said.
[[nodiscard]] Outcome<net::Descriptor> make_map(const MapSpec& shape);

/// A value beside each socket, which accepted sockets inherit.
[[nodiscard]] Outcome<net::Descriptor> make_socket_storage(std::uint32_t value_size);

struct ProgramSpec {
  bpf_prog_type type{};
  bpf_attach_type hook{};
  const char* name = "daymark";
};

[[nodiscard]] Outcome<net::Descriptor> load_program(const ProgramSpec& shape,
                                                    std::span<const bpf_insn> code);

/// Attaches a program to a control group and all below. It stays for as long as the result: it ends
/// with its process, however that ends.
[[nodiscard]] Outcome<net::Descriptor> attach_program(int program, int group, bpf_attach_type hook);

/// False once somebody took the program off, or its control group is gone.
[[nodiscard]] bool is_attached(int link);

/// Replaces a value. For a map of maps it returns when no program uses the old one any more.
[[nodiscard]] Outcome<void> put_value(int map, const void* key, const void* value);
/// Whether there was one.
[[nodiscard]] bool get_value(int map, const void* key, void* value);

/// Also where there is none.
[[nodiscard]] Outcome<void> remove_value(int map, const void* key);

/// The key behind `key` in no order that means anything, the first one for nullptr; false at the
/// end. A key that is gone meanwhile makes it begin anew.
[[nodiscard]] bool next_key(int map, const void* key, void* next);

/// Takes every entry out: `keys` and `values` have room for all that the map can hold, one behind
/// the other. Returns how many.
[[nodiscard]] Outcome<std::size_t> take_all(int map, std::size_t most, void* keys, void* values);

}  // namespace daymark::bpf
