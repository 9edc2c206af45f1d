#include "daymark/gate/job_processes.h"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <unordered_set>

#include "daymark/base/file.h"

namespace daymark::gate {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t stat_max = 4096;

/// The numbers of /proc/PID/stat behind the state: parent, group, … (proc(5)).
std::vector<std::int64_t> numbers_behind(std::string_view text) {
  std::vector<std::int64_t> out;
  const char* at = text.data();
  const char* const last = at + text.size();
  while (at != last) {
    if (*at == ' ') {
      ++at;
      continue;
    }
    std::int64_t number = 0;
    const auto [end, problem] = std::from_chars(at, last, number);
    if (problem == std::errc::invalid_argument) break;
    out.push_back(number);
    at = end;
  }
  return out;
}

bool is_process_name(std::string_view name) {
  return !name.empty() && std::ranges::all_of(name, [](char c) { return c >= '0' && c <= '9'; });
}

}  // namespace

std::optional<ProcessLine> parse_process_line(std::string_view stat) {
  // The name may hold anything, also what looks like the rest of the line.
  const std::size_t name_end = stat.rfind(')');
  if (name_end == std::string_view::npos || stat.size() < name_end + 4) return std::nullopt;
  constexpr std::size_t started_at = 18;
  const std::vector<std::int64_t> numbers = numbers_behind(stat.substr(name_end + 3));
  ProcessLine out;
  const std::string_view head = stat.substr(0, name_end);
  const auto [end, problem] = std::from_chars(head.data(), head.data() + head.size(), out.id);
  if (problem != std::errc() || *end != ' ' || numbers.size() <= started_at) return std::nullopt;
  const char state = stat[name_end + 2];
  out.is_ended = state == 'Z' || state == 'X';
  out.parent = static_cast<pid_t>(numbers[0]);
  out.group = static_cast<pid_t>(numbers[1]);
  out.started = static_cast<std::uint64_t>(numbers[started_at]);
  return out;
}

std::vector<ProcessLine> JobProcesses::all() const {
  std::vector<ProcessLine> out;
  std::error_code problem;
  for (fs::directory_iterator at(folder_, problem), end; !problem && at != end;
       at.increment(problem)) {
    if (!is_process_name(at->path().filename().string())) continue;
    const auto stat = read_text(at->path().string() + "/stat", stat_max);
    const auto line = stat ? parse_process_line(*stat) : std::nullopt;
    if (line && !line->is_ended) out.push_back(*line);
  }
  return out;
}

bool JobProcesses::was_known(const ProcessLine& process) const {
  return std::ranges::any_of(known_, [&](const ProcessLine& one) {
    return one.id == process.id && one.started == process.started;
  });
}

const std::vector<ProcessLine>& JobProcesses::look() {
  std::vector<ProcessLine> rest = all();
  std::unordered_set<pid_t> members;
  std::vector<ProcessLine> found;
  const auto belongs = [&](const ProcessLine& one) {
    return one.group == group_ || members.contains(one.parent) || was_known(one);
  };
  // Each pass finds the children of the processes found so far.
  while (true) {
    const auto strangers = std::ranges::partition(rest, belongs);
    const auto count = static_cast<std::size_t>(strangers.begin() - rest.begin());
    if (count == 0) break;
    for (std::size_t i = 0; i < count; ++i)
      members.insert(rest[i].id);
    found.insert(found.end(), rest.begin(), strangers.begin());
    rest.erase(rest.begin(), strangers.begin());
  }
  known_ = std::move(found);
  return known_;
}

}  // namespace daymark::gate
