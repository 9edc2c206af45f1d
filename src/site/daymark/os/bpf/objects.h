// Inspects eBPF programs and maps that are already loaded, and pins them in a BPF file system
// (bpffs). All functions fail with errc::bpf_refused and the kernel's error message.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/net/descriptor.h"

namespace daymark::bpf {

struct ProgramInfo {
  std::uint32_t id = 0;
  std::string name;
  std::uint64_t tag = 0;            ///< A hash of the instructions, independent of the maps.
  std::vector<std::uint32_t> maps;  ///< The IDs of its maps, in unspecified order.
};

[[nodiscard]] Outcome<ProgramInfo> program_info(int program);

struct MapInfo {
  std::string name;
  std::uint32_t key_size = 0;
  std::uint32_t value_size = 0;
  std::uint32_t entries = 0;
};

[[nodiscard]] Outcome<MapInfo> map_info(int map);

[[nodiscard]] Outcome<net::Descriptor> open_program(std::uint32_t id);
[[nodiscard]] Outcome<net::Descriptor> open_map(std::uint32_t id);

/// Keeps a program or map loaded until the file is removed. Replaces an existing pin atomically.
[[nodiscard]] Outcome<void> pin(int object, const std::string& path);
[[nodiscard]] Outcome<net::Descriptor> open_pinned(const std::string& path);

// Names from version 0.2.

[[nodiscard]] inline Outcome<ProgramInfo> facts_of_program(int program) {
  return program_info(program);
}

[[nodiscard]] inline Outcome<MapInfo> facts_of_map(int map) {
  return map_info(map);
}

}  // namespace daymark::bpf
