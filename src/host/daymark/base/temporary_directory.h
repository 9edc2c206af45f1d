// A directory under the system's temporary directory that is removed when its owner is destroyed.
#pragma once

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <system_error>
#include <utility>

#include "daymark/base/errors.h"
#include "daymark/base/failure.h"

namespace daymark {

class TemporaryDirectory {
 public:
  /// Errors: errc::file_not_written.
  [[nodiscard]] static Outcome<TemporaryDirectory> make() {
    std::error_code ignored;
    std::string path = (std::filesystem::temp_directory_path(ignored) / "daymark-XXXXXX").string();
    if (::mkdtemp(path.data()) == nullptr) {
      return refuse(errc::file_not_written, path, std::generic_category().message(errno));
    }
    return TemporaryDirectory(std::move(path));
  }

  TemporaryDirectory(TemporaryDirectory&& other) noexcept : path_(std::exchange(other.path_, {})) {}

  TemporaryDirectory& operator=(TemporaryDirectory&&) = delete;
  TemporaryDirectory(const TemporaryDirectory&) = delete;
  TemporaryDirectory& operator=(const TemporaryDirectory&) = delete;

  ~TemporaryDirectory() {
    std::error_code ignored;
    if (!path_.empty()) std::filesystem::remove_all(path_, ignored);
  }

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  explicit TemporaryDirectory(std::string path) : path_(std::move(path)) {}

  std::string path_;
};

}  // namespace daymark
