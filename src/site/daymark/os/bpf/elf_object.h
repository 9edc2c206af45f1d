// Loads eBPF programs that were written in C and embedded by daymark_bpf_object (CMakeLists.txt).
//
// Only an object file with CO-RE relocations needs a kernel that was built with BTF.
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/net/descriptor.h"

struct bpf_object;

namespace daymark::bpf {

/// The programs and maps of one object file. Configure the maps, call load(), and then take the
/// descriptors, which stay valid after this object is destroyed. Errors: errc::bpf_refused.
class ElfObject {
 public:
  /// Parses the object file without calling the kernel. `elf` must outlive the result.
  [[nodiscard]] static Outcome<ElfObject> open(std::span<const unsigned char> elf);

  /// Makes the programs use an existing map instead of a new one.
  [[nodiscard]] Outcome<void> reuse_map(const char* name, int map);
  [[nodiscard]] Outcome<void> set_max_entries(const char* name, std::uint32_t entries);

  /// Creates the maps and loads the programs. It attaches nothing.
  [[nodiscard]] Outcome<void> load();

  [[nodiscard]] Outcome<net::Descriptor> map(const char* name) const;
  [[nodiscard]] Outcome<net::Descriptor> program(const char* name) const;

 private:
  struct Close {
    void operator()(bpf_object* object) const;
  };

  ElfObject() = default;

  std::vector<char> log_;  ///< libbpf keeps a pointer to it.
  std::unique_ptr<bpf_object, Close> object_;
};

}  // namespace daymark::bpf
