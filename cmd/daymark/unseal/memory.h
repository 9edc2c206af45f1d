// A folder in memory that only this process and its children see, and that goes with the last of
// them, however they end.
#pragma once

#include <string>

#include "common/temporary_directory.h"

namespace daymark::cli {

class MemoryFolder {
 public:
  /// Gives this process a mount namespace of its own; without root a user namespace, too, in which
  /// it keeps its user and group. Make it before any thread begins. `room`: as tmpfs takes its size
  /// ("50%", "200g"). Errors: errc::grant_memory, errc::file_not_written.
  [[nodiscard]] static Outcome<MemoryFolder> make(const std::string& room);

  MemoryFolder(MemoryFolder&&) = default;
  MemoryFolder& operator=(MemoryFolder&&) = delete;
  MemoryFolder(const MemoryFolder&) = delete;
  MemoryFolder& operator=(const MemoryFolder&) = delete;
  ~MemoryFolder();

  [[nodiscard]] const std::string& path() const { return place_.path(); }

  /// Whether the system may write its content to a swap disk: before Linux 6.4, and without root.
  [[nodiscard]] bool may_swap() const { return may_swap_; }

 private:
  explicit MemoryFolder(ScratchFolder place) : place_(std::move(place)) {}

  ScratchFolder place_;
  bool may_swap_ = false;
};

}  // namespace daymark::cli
