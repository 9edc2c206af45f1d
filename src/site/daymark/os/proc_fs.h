// Reads information about processes from /proc.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <sys/types.h>

namespace daymark::os {

/// The fields of /proc/PID/stat that Daymark uses.
struct ProcessStat {
  pid_t pid = 0;
  pid_t parent = 0;
  pid_t group = 0;
  /// Clock ticks since boot. It distinguishes two processes that have had the same ID.
  std::uint64_t start_time = 0;
  bool is_zombie = false;
};

/// A process can exit at any moment, and other users' processes may be hidden, so each query
/// returns an empty value for whatever it cannot read. A process chooses its own name, arguments
/// and often its cgroup: sanitise them before printing.
class ProcFs {
 public:
  /// Tests pass a mock directory as `root`.
  explicit ProcFs(std::string root = "/proc") : root_(std::move(root)) {}

  /// The IDs of all processes, in ascending order.
  [[nodiscard]] std::vector<pid_t> pids() const;
  /// ROOT/PID/ENTRY, or ROOT/PID if `entry` is empty.
  [[nodiscard]] std::string path(pid_t pid, std::string_view entry = {}) const;
  /// The contents of ROOT/PID/ENTRY, such as "maps" or "cgroup", up to 64 MiB.
  [[nodiscard]] std::optional<std::string> read(pid_t pid, std::string_view entry) const;
  /// The target of the symbolic link ROOT/PID/ENTRY, such as "exe" or "ns/net".
  [[nodiscard]] std::string link(pid_t pid, std::string_view entry) const;

  [[nodiscard]] std::optional<ProcessStat> stat(pid_t pid) const;
  /// The parent's ID according to the status file, or 0.
  [[nodiscard]] pid_t parent(pid_t pid) const;
  /// Whether the process has installed a handler for the signal.
  [[nodiscard]] bool has_handler(pid_t pid, int signal) const;
  /// The first line of the comm file.
  [[nodiscard]] std::string name(pid_t pid) const;
  /// The command line, which may contain secrets.
  [[nodiscard]] std::vector<std::string> arguments(pid_t pid) const;
  /// The cgroup v2 path relative to the mount, such as "/system.slice/ssh.service".
  [[nodiscard]] std::string cgroup(pid_t pid) const;
  /// The inodes of the sockets that the process has open.
  [[nodiscard]] std::vector<std::uint64_t> socket_inodes(pid_t pid) const;

 private:
  std::string root_;
};

/// The path of the running program, or an empty string if /proc is not mounted.
[[nodiscard]] std::string own_executable();
/// The contents of /proc/self/cgroup, which has one line for each hierarchy.
[[nodiscard]] std::string own_cgroup_file();
/// eBPF programs report the process IDs of that namespace, which differ from those in a container.
[[nodiscard]] bool is_in_initial_pid_namespace();

/// The entries of a directory such as /proc/PID/fd whose names are numbers, in ascending order.
/// Returns nothing if the directory cannot be opened. It does not stat the entries, so a hanging
/// file system behind one of them does not block it.
[[nodiscard]] std::optional<std::vector<int>> numbered_entries(const std::string& directory);

/// Parses the contents of /proc/PID/stat. Returns nothing if they are malformed.
[[nodiscard]] std::optional<ProcessStat> parse_stat(std::string_view stat);
/// Whether the contents of /proc/PID/status show a handler for the signal.
[[nodiscard]] bool status_has_handler(std::string_view status, int signal);
/// The cgroup v2 path in the contents of /proc/PID/cgroup, or an empty string.
[[nodiscard]] std::string parse_cgroup_path(std::string_view cgroup_file);

}  // namespace daymark::os
