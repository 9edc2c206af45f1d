#include "daymark/audit/egress/processes.h"

#include <filesystem>

#include "daymark/base/text.h"
#include "daymark/egress/record.h"
#include "daymark/os/proc_fs.h"

namespace daymark::egress {

std::optional<std::string> Processes::program_of(std::uint64_t process,
                                                 const std::string& name) const {
  const os::ProcFs proc(directory_);
  const auto pid = static_cast<pid_t>(process);
  const std::string current_name = sanitise(utf8_prefix(proc.name(pid), process_size_max));
  if (process == 0 || current_name != name) return std::nullopt;
  const std::filesystem::path executable = proc.link(pid, "exe");
  if (executable.empty()) return std::nullopt;
  std::string program = sanitise(utf8_prefix(executable.filename().string(), program_size_max));
  if (program.starts_with(name)) program.clear();
  return program;
}

std::unordered_map<std::uint64_t, ProcessLabel> Processes::socket_holders() const {
  const os::ProcFs proc(directory_);
  std::unordered_map<std::uint64_t, ProcessLabel> out;
  for (const pid_t pid : proc.pids()) {
    const std::vector<std::uint64_t> inodes = proc.socket_inodes(pid);
    if (inodes.empty()) continue;
    ProcessLabel label;
    label.name = sanitise(utf8_prefix(proc.name(pid), process_size_max));
    label.program = program_of(static_cast<std::uint64_t>(pid), label.name).value_or("");
    label.unit = sanitise(utf8_prefix(proc.cgroup(pid), unit_size_max));
    for (const std::uint64_t inode : inodes)
      out.emplace(inode, label);
  }
  return out;
}

}  // namespace daymark::egress
