// Maps the kernel's cgroup IDs to paths.
#pragma once

#include <cstdint>
#include <string>
#include <unordered_map>

namespace daymark::egress {

class CgroupNames {
 public:
  /// `root` is the mount point of cgroup v2.
  explicit CgroupNames(std::string root) : root_(std::move(root)) {}

  /// Allows one more scan of the cgroup tree, which happens at the next unknown ID.
  void allow_search() { may_search_ = true; }

  /// Returns a path such as "/system.slice/ssh.service", or "" if the cgroup no longer exists.
  [[nodiscard]] std::string name_of(std::uint64_t id);

 private:
  void search();

  std::string root_;
  std::unordered_map<std::uint64_t, std::string> names_;
  bool may_search_ = true;
};

// Names from version 0.2.

/// Returns the mount point of cgroup v2, or an empty string if it is not mounted.
[[nodiscard]] std::string find_group_root(const std::string& mounts = "/proc/self/mounts");

}  // namespace daymark::egress
