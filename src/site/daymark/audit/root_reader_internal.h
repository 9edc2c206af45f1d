// Read-only access to a host's files under a root directory.
#pragma once

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "daymark/base/file.h"
#include "daymark/base/path_exists.h"
#include "daymark/base/text.h"

namespace daymark::audit {

class RootReader {
 public:
  explicit RootReader(std::string root) : root_(std::move(root)) {}

  /// Returns a file's text without trailing white space, or "" if it cannot be read.
  [[nodiscard]] std::string text(const std::string& path) const {
    auto content = read_text(root_ + path, text_size_max);
    if (!content) return {};
    return std::string(trim_right(*content));
  }

  [[nodiscard]] std::optional<std::vector<Byte>> bytes(const std::string& path,
                                                       std::size_t limit) const {
    auto content = read_file(root_ + path, limit);
    if (!content) return std::nullopt;
    return *std::move(content);
  }

  [[nodiscard]] std::optional<int> number(const std::string& path) const {
    const std::string content = text(path);
    int value = 0;
    const auto [end, problem] =
        std::from_chars(content.data(), content.data() + content.size(), value);
    if (problem != std::errc() || end != content.data() + content.size()) return std::nullopt;
    return value;
  }

  [[nodiscard]] bool exists(const std::string& path) const { return path_exists(root_ + path); }

  /// Like exists(), but also true for a dangling symbolic link.
  [[nodiscard]] bool has(const std::string& path) const {
    std::error_code ignored;
    return std::filesystem::exists(std::filesystem::symlink_status(root_ + path, ignored));
  }

  /// Returns the sorted entries of a directory, or none if it does not exist.
  [[nodiscard]] std::vector<std::string> names(const std::string& path) const {
    std::vector<std::string> out;
    std::error_code problem;
    for (std::filesystem::directory_iterator at(root_ + path, problem), end; !problem && at != end;
         at.increment(problem)) {
      out.push_back(at->path().filename().string());
    }
    std::ranges::sort(out);
    return out;
  }

  /// Returns the target of a symbolic link, or "" if the path is not a link.
  [[nodiscard]] std::string link(const std::string& path) const {
    std::error_code ignored;
    return std::filesystem::read_symlink(root_ + path, ignored).string();
  }

  /// Returns true if the file is world-readable or world-writable.
  [[nodiscard]] bool is_world_accessible(const std::string& path) const {
    using std::filesystem::perms;
    std::error_code ignored;
    const perms mode = std::filesystem::status(root_ + path, ignored).permissions();
    return !ignored && (mode & (perms::others_read | perms::others_write)) != perms::none;
  }

 private:
  static constexpr std::size_t text_size_max = 65536;

  std::string root_;
};

}  // namespace daymark::audit
