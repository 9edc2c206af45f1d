#pragma once

#include <filesystem>
#include <system_error>

namespace daymark {

/// Follows symbolic links. A path that cannot be examined counts as missing.
[[nodiscard]] inline bool path_exists(const std::filesystem::path& path) {
  std::error_code ignored;
  return std::filesystem::exists(path, ignored);
}

}  // namespace daymark
