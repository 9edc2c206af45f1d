// Looks up the processes that send traffic in /proc. It never reads command lines, because they may
// contain secrets.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <unordered_map>

namespace daymark::egress {

/// Identifies a process with the same fields as FlowKey.
struct ProcessLabel {
  std::string name;
  std::string program;
  std::string unit;
};

class Processes {
 public:
  /// Tests can pass another directory in place of /proc.
  explicit Processes(std::string directory = "/proc") : directory_(std::move(directory)) {}

  /// Returns the file name of the process's executable, or an empty string if that starts with the
  /// process name. Returns nothing if no process has this ID and name any more.
  [[nodiscard]] std::optional<std::string> program_of(std::uint64_t process,
                                                      const std::string& name) const;

  /// Scans all processes and returns the owner of each socket, by inode number. Without root, other
  /// users' processes are missing.
  [[nodiscard]] std::unordered_map<std::uint64_t, ProcessLabel> socket_holders() const;

 private:
  std::string directory_;
};

}  // namespace daymark::egress
