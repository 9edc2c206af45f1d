#include "daymark/gate/job_processes.h"

#include <algorithm>
#include <unordered_set>

#include "daymark/os/proc_fs.h"

namespace daymark::gate {

namespace {

ProcessLine line_of(const os::ProcessStat& stat) {
  return {stat.pid, stat.parent, stat.group, stat.start_time, stat.is_zombie};
}

}  // namespace

std::optional<ProcessLine> parse_process_line(std::string_view stat) {
  const std::optional<os::ProcessStat> parsed = os::parse_stat(stat);
  return parsed ? std::optional(line_of(*parsed)) : std::nullopt;
}

std::vector<ProcessLine> JobProcesses::all() const {
  const os::ProcFs proc(folder_);
  std::vector<ProcessLine> out;
  for (const pid_t pid : proc.pids()) {
    const std::optional<os::ProcessStat> stat = proc.stat(pid);
    if (stat && !stat->is_zombie) out.push_back(line_of(*stat));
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
    const auto others = std::ranges::partition(rest, belongs);
    const auto count = static_cast<std::size_t>(others.begin() - rest.begin());
    if (count == 0) break;
    for (std::size_t i = 0; i < count; ++i)
      members.insert(rest[i].id);
    found.insert(found.end(), rest.begin(), others.begin());
    rest.erase(rest.begin(), others.begin());
  }
  known_ = std::move(found);
  return known_;
}

}  // namespace daymark::gate
