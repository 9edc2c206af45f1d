// A tmpfs directory that only this process and its children can see. The kernel frees it when the
// last of them exits, even after a crash.
#pragma once

#include <string>
#include <utility>

#include "daymark/base/temporary_directory.h"

namespace daymark::unseal {

class MemoryDirectory {
 public:
  /// Moves this process into its own mount namespace. Without root it also enters a user namespace,
  /// in which it keeps its user and group. Call this before any thread starts. `size` is a tmpfs
  /// size, such as "50%" or "200g". Errors: errc::grant_memory, errc::file_not_written.
  [[nodiscard]] static Outcome<MemoryDirectory> make(const std::string& size);

  MemoryDirectory(MemoryDirectory&&) = default;
  MemoryDirectory& operator=(MemoryDirectory&&) = delete;
  MemoryDirectory(const MemoryDirectory&) = delete;
  MemoryDirectory& operator=(const MemoryDirectory&) = delete;
  ~MemoryDirectory();

  [[nodiscard]] const std::string& path() const { return mount_point_.path(); }

  /// True if the machine has swap and the content can be written to it. The `noswap` mount option
  /// that prevents this needs Linux 6.4 and root.
  [[nodiscard]] bool may_swap() const;

 private:
  explicit MemoryDirectory(TemporaryDirectory mount_point) : mount_point_(std::move(mount_point)) {}

  TemporaryDirectory mount_point_;
  bool has_noswap_ = false;
};

}  // namespace daymark::unseal
