// Parses the executable mappings in /proc/PID/maps. It opens no files.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace daymark::gate {

/// An executable mapping.
struct MappedCode {
  std::uint64_t begin = 0;
  std::uint64_t end = 0;
  std::string device;       ///< The file system's device, such as "fd:01".
  std::uint64_t inode = 0;  ///< 0 for anonymous memory.
  std::string path;         ///< As the process sees it. Anonymous memory has a label or nothing.
  bool is_deleted = false;  ///< The file has been unlinked.

  [[nodiscard]] std::uint64_t size() const { return end - begin; }

  /// The name of the mapping in /proc/PID/map_files.
  [[nodiscard]] std::string range() const;
};

/// Returns all executable mappings except [vdso] and [vsyscall]. Malformed lines are skipped.
[[nodiscard]] std::vector<MappedCode> parse_mapped_code(std::string_view maps);

}  // namespace daymark::gate
