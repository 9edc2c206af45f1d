// Programs and maps that are in the kernel already: found by each other, and kept by files of a
// bpffs. Errors of all: errc::bpf_refused with what the kernel said.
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
  std::uint64_t tag = 0;            ///< equal for equal instructions, whatever their maps
  std::vector<std::uint32_t> maps;  ///< ids, in no order that means anything
};

[[nodiscard]] Outcome<ProgramInfo> facts_of_program(int program);

struct MapInfo {
  std::string name;
  std::uint32_t key_size = 0;
  std::uint32_t value_size = 0;
  std::uint32_t entries = 0;
};

[[nodiscard]] Outcome<MapInfo> facts_of_map(int map);

[[nodiscard]] Outcome<net::Descriptor> open_program(std::uint32_t id);
[[nodiscard]] Outcome<net::Descriptor> open_map(std::uint32_t id);

/// Keeps a program or map until the file is removed; takes the place of an older one at once.
[[nodiscard]] Outcome<void> pin(int object, const std::string& path);
[[nodiscard]] Outcome<net::Descriptor> open_pinned(const std::string& path);

}  // namespace daymark::bpf
