// Paths of control groups by the ids that the kernel counts them under. Linux only.
#pragma once

#include <cstdint>
#include <string>
#include <unordered_map>

namespace daymark::egress {

/// Where control groups of version 2 are mounted; empty where nowhere. `mounts` is
/// /proc/self/mounts.
[[nodiscard]] std::string find_group_root(const std::string& mounts = "/proc/self/mounts");

class CgroupNames {
 public:
  /// `root` as find_group_root gives it.
  explicit CgroupNames(std::string root) : root_(std::move(root)) {}

  /// Lets the next unknown id have all groups looked at: once for each call.
  void allow_search() { may_search_ = true; }

  /// "/system.slice/ssh.service"; empty for one that is gone.
  [[nodiscard]] std::string name_of(std::uint64_t id);

 private:
  void search();

  std::string root_;
  std::unordered_map<std::uint64_t, std::string> names_;
  bool may_search_ = true;
};

}  // namespace daymark::egress
