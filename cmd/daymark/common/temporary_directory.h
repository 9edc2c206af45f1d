// A folder below the system's temporary one that goes with its owner.
#pragma once

#include <string>
#include <utility>

#include "daymark/base/failure.h"

namespace daymark::cli {

class ScratchFolder {
 public:
  /// Errors: errc::file_not_written.
  [[nodiscard]] static Outcome<ScratchFolder> make();

  ScratchFolder(ScratchFolder&& other) noexcept : path_(std::exchange(other.path_, {})) {}

  ScratchFolder& operator=(ScratchFolder&&) = delete;
  ScratchFolder(const ScratchFolder&) = delete;
  ScratchFolder& operator=(const ScratchFolder&) = delete;
  ~ScratchFolder();

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  explicit ScratchFolder(std::string path) : path_(std::move(path)) {}

  std::string path_;
};

}  // namespace daymark::cli
