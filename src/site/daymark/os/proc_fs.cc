#include "daymark/os/proc_fs.h"

#include <algorithm>
#include <charconv>
#include <filesystem>

#include "daymark/base/file.h"

namespace daymark::os {

namespace {

/// Removes and returns the text before the first `separator`, and removes the separator too.
std::string_view take_until(std::string_view& text, char separator) {
  const std::string_view out = text.substr(0, text.find(separator));
  text.remove_prefix(std::min(out.size() + 1, text.size()));
  return out;
}

/// The rest of the first line that starts with `prefix`.
std::string_view line_after(std::string_view text, std::string_view prefix) {
  while (!text.empty()) {
    const std::string_view line = take_until(text, '\n');
    if (line.starts_with(prefix)) return line.substr(prefix.size());
  }
  return {};
}

template <class Number>
std::optional<Number> whole_number(std::string_view text, int base = 10) {
  Number out{};
  const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), out, base);
  return error == std::errc() && stop == text.data() + text.size() ? std::optional(out)
                                                                   : std::nullopt;
}

std::string link_target(const std::string& path) {
  std::error_code ignored;
  return std::filesystem::read_symlink(path, ignored).string();
}

}  // namespace

std::vector<pid_t> ProcFs::pids() const {
  return numbered_entries(root_).value_or(std::vector<pid_t>());
}

std::string ProcFs::path(pid_t pid, std::string_view entry) const {
  return root_ + "/" + std::to_string(pid) + (entry.empty() ? "" : "/") + std::string(entry);
}

std::optional<std::string> ProcFs::read(pid_t pid, std::string_view entry) const {
  auto text = read_text(path(pid, entry));
  return text ? std::optional(*std::move(text)) : std::nullopt;
}

std::string ProcFs::link(pid_t pid, std::string_view entry) const {
  return link_target(path(pid, entry));
}

std::optional<ProcessStat> ProcFs::stat(pid_t pid) const {
  return parse_stat(read(pid, "stat").value_or(""));
}

pid_t ProcFs::parent(pid_t pid) const {
  return whole_number<pid_t>(line_after(read(pid, "status").value_or(""), "PPid:\t")).value_or(0);
}

bool ProcFs::has_handler(pid_t pid, int signal) const {
  return status_has_handler(read(pid, "status").value_or(""), signal);
}

std::string ProcFs::name(pid_t pid) const {
  const std::string text = read(pid, "comm").value_or("");
  return text.substr(0, text.find('\n'));
}

std::vector<std::string> ProcFs::arguments(pid_t pid) const {
  const std::string text = read(pid, "cmdline").value_or("");
  std::vector<std::string> out;
  for (std::string_view rest = text; !rest.empty();)
    out.emplace_back(take_until(rest, '\0'));
  return out;
}

std::string ProcFs::cgroup(pid_t pid) const {
  return parse_cgroup_path(read(pid, "cgroup").value_or(""));
}

std::vector<std::uint64_t> ProcFs::socket_inodes(pid_t pid) const {
  constexpr std::string_view prefix = "socket:[";
  std::vector<std::uint64_t> out;
  for (const int file : numbered_entries(path(pid, "fd")).value_or(std::vector<int>())) {
    const std::string target = link(pid, "fd/" + std::to_string(file));
    if (!target.starts_with(prefix)) continue;
    std::string_view rest = std::string_view(target).substr(prefix.size());
    if (const auto inode = whole_number<std::uint64_t>(take_until(rest, ']'))) {
      out.push_back(*inode);
    }
  }
  return out;
}

bool is_in_initial_pid_namespace() {
  return link_target("/proc/self/ns/pid") == "pid:[4026531836]";  // the kernel's PROC_PID_INIT_INO
}

std::string own_executable() {
  return link_target("/proc/self/exe");
}

std::string own_cgroup_file() {
  return read_text("/proc/self/cgroup").value_or("");
}

std::optional<std::vector<int>> numbered_entries(const std::string& directory) {
  std::error_code error;
  std::filesystem::directory_iterator at(directory, error);
  if (error) return std::nullopt;
  std::vector<int> out;
  for (; !error && at != std::filesystem::directory_iterator(); at.increment(error)) {
    const auto number = whole_number<int>(at->path().filename().string());
    if (number && *number >= 0) out.push_back(*number);
  }
  std::ranges::sort(out);
  return out;
}

std::optional<ProcessStat> parse_stat(std::string_view stat) {
  // The name in parentheses can contain anything, including text that looks like further fields.
  const std::size_t name_end = stat.rfind(") ");
  if (name_end == std::string_view::npos) return std::nullopt;
  std::vector<std::string_view> fields;
  for (std::string_view rest = stat.substr(name_end + 2); !rest.empty();)
    fields.push_back(take_until(rest, ' '));
  constexpr std::size_t start_time_field = 19;  // Field 22 in proc(5).
  if (fields.size() <= start_time_field) return std::nullopt;

  const auto pid = whole_number<pid_t>(take_until(stat, ' '));
  const auto parent = whole_number<pid_t>(fields[1]);
  const auto group = whole_number<pid_t>(fields[2]);
  const auto start_time = whole_number<std::uint64_t>(take_until(fields[start_time_field], '\n'));
  if (!pid || !parent || !group || !start_time) return std::nullopt;
  return ProcessStat{*pid, *parent, *group, *start_time, fields[0] == "Z" || fields[0] == "X"};
}

bool status_has_handler(std::string_view status, int signal) {
  const auto caught = whole_number<std::uint64_t>(line_after(status, "SigCgt:\t"), 16);
  return (caught.value_or(0) >> (signal - 1) & 1U) != 0;
}

std::string parse_cgroup_path(std::string_view cgroup_file) {
  return std::string(line_after(cgroup_file, "0::"));
}

}  // namespace daymark::os
