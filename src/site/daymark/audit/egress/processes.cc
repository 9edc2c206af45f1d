#include "daymark/audit/egress/processes.h"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <sstream>

#include "daymark/audit/egress/shown_name.h"
#include "daymark/base/file.h"
#include "daymark/egress/record.h"

namespace daymark::egress {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t proc_text_max = 65536;

std::string first_line(const std::string& path) {
  auto text = read_text(path, proc_text_max);
  if (!text) return {};
  text->resize(std::min(text->find('\n'), text->size()));
  return *std::move(text);
}

/// The control group of version 2: the line that begins with "0::".
std::string unit_in(const std::string& groups) {
  constexpr std::string_view unified = "0::";
  std::istringstream lines(groups);
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with(unified)) return line.substr(unified.size());
  }
  return {};
}

/// "socket:[1234]"
std::optional<std::uint64_t> socket_inode(std::string_view target) {
  constexpr std::string_view before = "socket:[";
  if (!target.starts_with(before)) return std::nullopt;
  std::uint64_t out = 0;
  const auto digits = target.substr(before.size());
  const auto [end, problem] = std::from_chars(digits.data(), digits.data() + digits.size(), out);
  if (problem != std::errc()) return std::nullopt;
  return out;
}

bool is_number(std::string_view name) {
  return !name.empty() && std::ranges::all_of(name, [](char c) { return c >= '0' && c <= '9'; });
}

/// Calls `each` with the names in a folder; processes come and go meanwhile.
template <class Each>
void for_names_in(const std::string& folder, Each each) {
  std::error_code problem;
  for (fs::directory_iterator at(folder, problem), end; !problem && at != end;
       at.increment(problem)) {
    each(at->path());
  }
}

}  // namespace

std::optional<std::string> Processes::program_of(std::uint64_t process,
                                                 const std::string& name) const {
  const std::string folder = folder_ + "/" + std::to_string(process);
  const std::string now = shown_name(first_line(folder + "/comm"), egress::process_size_max);
  if (process == 0 || now != name) return std::nullopt;
  std::error_code problem;
  const fs::path file = fs::read_symlink(folder + "/exe", problem);
  if (problem) return std::nullopt;
  std::string program = shown_name(file.filename().string(), egress::program_size_max);
  if (program.starts_with(name)) program.clear();
  return program;
}

ProcessLabel Processes::words_of(const std::string& process) const {
  const std::string folder = folder_ + "/" + process;
  ProcessLabel out;
  out.name = shown_name(first_line(folder + "/comm"), egress::process_size_max);
  out.program = program_of(std::stoull(process), out.name).value_or("");
  const auto groups = read_text(folder + "/cgroup", proc_text_max);
  if (groups) out.unit = shown_name(unit_in(*groups), egress::unit_size_max);
  return out;
}

std::unordered_map<std::uint64_t, ProcessLabel> Processes::socket_holders() const {
  std::unordered_map<std::uint64_t, ProcessLabel> out;
  for_names_in(folder_, [&](const fs::path& entry) {
    const std::string process = entry.filename().string();
    if (!is_number(process) || process.size() > 18) return;
    std::optional<ProcessLabel> words;
    for_names_in(entry.string() + "/fd", [&](const fs::path& file) {
      std::error_code problem;
      const auto inode = socket_inode(fs::read_symlink(file, problem).string());
      if (!inode) return;
      if (!words) words = words_of(process);
      out.emplace(*inode, *words);
    });
  });
  return out;
}

}  // namespace daymark::egress
