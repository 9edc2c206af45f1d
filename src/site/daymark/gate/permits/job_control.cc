#include "daymark/gate/permits/job_control.h"

#include <algorithm>
#include <charconv>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <functional>

#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/gate/kernel/cgroups.h"
#include "daymark/gate/kernel/errors.h"

namespace daymark::permits {

namespace {

namespace fs = std::filesystem;

constexpr std::size_t status_max = 65'536;

void add_processes_of(const fs::path& group, std::vector<int>& out) {
  std::ifstream list(group / "cgroup.procs");
  // 0 stands for a process of another namespace.
  for (int process = 0; list >> process;)
    if (process > 0) out.push_back(process);
}

/// Calls `each` with the folders below `group` as well; those that go in between are passed over.
template <class Each>
void for_group_and_below(const std::string& group, Each each) {
  each(fs::path(group));
  std::error_code problem;
  for (fs::recursive_directory_iterator at(group, problem), end; !problem && at != end;
       at.increment(problem)) {
    std::error_code gone;
    if (at->is_directory(gone)) each(at->path());
  }
}

/// Applies `act` to all of the job's cgroups and returns the first error. A cgroup that has been
/// removed is no error.
Outcome<void> do_to_all(const FoundJob& job,
                        const std::function<Outcome<void>(const std::string&)>& act) {
  Outcome<void> out;
  for (const std::string& group : work_groups(job)) {
    std::error_code none;
    Outcome<void> done = act(group);
    if (!done && out && fs::exists(group, none)) out = std::move(done);
  }
  return out;
}

/// Ignores timeouts, because the kernel completes a freeze or a kill by itself.
Outcome<void> without_waiting(Outcome<void> done) {
  if (done) return done;
  const Errc code = done.error().error.code;
  const bool is_under_way = code == errc::enforce_not_frozen || code == errc::enforce_not_ended;
  return is_under_way ? Outcome<void>{} : done;
}

}  // namespace

std::vector<int> processes_in(const std::string& group) {
  std::vector<int> out;
  for_group_and_below(group, [&](const fs::path& one) { add_processes_of(one, out); });
  return out;
}

bool catches_save_signal(const std::string& status) {
  constexpr std::string_view name = "SigCgt:\t";
  const std::size_t at = status.find(name);
  if (at == std::string::npos) return false;
  const char* const begin = status.data() + at + name.size();
  std::uint64_t caught = 0;
  std::from_chars(begin, status.data() + status.size(), caught, 16);
  return (caught >> (SIGUSR1 - 1) & 1U) != 0;
}

std::vector<std::string> work_groups(const FoundJob& job) {
  std::vector<std::string> out;
  for (const JobCgroup& group : job.groups) {
    const std::size_t before = out.size();
    const bool is_slurms = job.name.starts_with("slurm:");
    for_group_and_below(group.folder, [&](const fs::path& one) {
      const bool is_users = is_slurms && one.filename() == "user" &&
                            one.parent_path().filename().string().starts_with("step_");
      if (is_users) out.push_back(one.string());
    });
    if (out.size() == before) out.push_back(group.folder);
  }
  return out;
}

std::size_t CgroupJobControl::ask_to_save(const FoundJob& job) {
  std::size_t out = 0;
  for (const std::string& group : work_groups(job)) {
    for (const int process : processes_in(group)) {
      const auto status = read_text(fmt::format("/proc/{}/status", process), status_max);
      const bool asked = status && catches_save_signal(*status) && ::kill(process, SIGUSR1) == 0;
      out += asked ? 1U : 0U;
    }
  }
  return out;
}

Outcome<void> CgroupJobControl::freeze(const FoundJob& job) {
  return do_to_all(job, [](const std::string& group) {
    return without_waiting(kernel::freeze_group(group, Millis{0}));
  });
}

Outcome<void> CgroupJobControl::thaw(const FoundJob& job) {
  return do_to_all(job, kernel::thaw_group);
}

Outcome<void> CgroupJobControl::kill(const FoundJob& job) {
  return do_to_all(job, [](const std::string& group) {
    return without_waiting(kernel::kill_group(group, Millis{0}));
  });
}

}  // namespace daymark::permits
