// Tracks the processes of a job: its process group and all their descendants. Linux only.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <sys/types.h>

namespace daymark::gate {

struct ProcessLine {
  pid_t id = 0;
  pid_t parent = 0;
  pid_t group = 0;
  std::uint64_t started = 0;  ///< Clock ticks since boot, to detect a reused ID.
  bool is_ended = false;      ///< The process is a zombie.

  friend bool operator==(const ProcessLine&, const ProcessLine&) = default;
};

/// Parses /proc/PID/stat. Returns nothing if it is malformed.
[[nodiscard]] std::optional<ProcessLine> parse_process_line(std::string_view stat);

/// A process that leaves the group is found through its parent, and is remembered from then on. It
/// is missed if its parent exits before the next scan. Not thread-safe.
class JobProcesses {
 public:
  /// `folder` is /proc, or a mock of it.
  explicit JobProcesses(pid_t group, std::string folder = "/proc")
      : group_(group), folder_(std::move(folder)) {}

  /// Scans for the job's running processes.
  [[nodiscard]] const std::vector<ProcessLine>& look();

 private:
  [[nodiscard]] std::vector<ProcessLine> all() const;
  [[nodiscard]] bool was_known(const ProcessLine& process) const;

  pid_t group_;
  std::string folder_;
  std::vector<ProcessLine> known_;
};

}  // namespace daymark::gate
