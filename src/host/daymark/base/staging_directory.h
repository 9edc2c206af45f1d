// A place next to its target in which a directory is built before it is renamed.
#pragma once

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <system_error>
#include <utility>

#include "daymark/base/errors.h"
#include "daymark/base/file.h"

namespace daymark {

/// It has a name that was not in use, and whatever is left in it is removed on destruction.
class StagingDirectory {
 public:
  /// Also creates the parents of `target`. Errors: errc::file_not_written.
  [[nodiscard]] static Outcome<StagingDirectory> make(std::string target) {
    while (target.size() > 1 && target.ends_with('/'))
      target.pop_back();
    const std::string parent = std::filesystem::path(target).parent_path().string();
    if (!parent.empty()) DAYMARK_CHECK(make_folder(parent));
    std::string root = target + ".part-XXXXXX";
    if (::mkdtemp(root.data()) == nullptr) {
      return refuse(errc::file_not_written, target, std::generic_category().message(errno));
    }
    return StagingDirectory(std::move(root));
  }

  StagingDirectory(StagingDirectory&& other) noexcept : root_(std::exchange(other.root_, {})) {}

  StagingDirectory& operator=(StagingDirectory&&) = delete;
  StagingDirectory(const StagingDirectory&) = delete;
  StagingDirectory& operator=(const StagingDirectory&) = delete;

  ~StagingDirectory() {
    std::error_code ignored;
    if (!root_.empty()) std::filesystem::remove_all(root_, ignored);
  }

  /// The caller creates this directory, fills it, and renames it to the target.
  [[nodiscard]] std::string path() const { return root_ + "/new"; }

 private:
  explicit StagingDirectory(std::string root) : root_(std::move(root)) {}

  std::string root_;
};

}  // namespace daymark
