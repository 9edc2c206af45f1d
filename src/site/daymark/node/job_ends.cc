#include "daymark/node/job_ends.h"

#include <algorithm>
#include <optional>
#include <sstream>

#include <fmt/format.h>
#include <sys/stat.h>

#include "daymark/base/file.h"
#include "daymark/node/job_names.h"
#include "daymark/os/cgroup.h"

namespace daymark::node {

namespace {

using CgroupsByJob = std::map<std::string, std::string>;

/// The record of a requeued job has the same name and another time.
std::string run_of(const JobNote& note) {
  return fmt::format("{}@{}", note.label.name, note.written.time_since_epoch().count());
}

/// A directory has a link from each of its subdirectories, which spares listing most cgroups.
bool may_have_children(const std::string& directory) {
  struct stat status{};
  return ::stat(directory.c_str(), &status) == 0 && status.st_nlink != 2;
}

/// A scheduler's own cgroup is at most three levels deep, as in
/// unified/system.slice/slurmstepd.scope. Cgroups that are delegated to a user are left out, or a
/// user could end a job's billing by creating and removing a cgroup with its name.
CgroupsByJob find_job_cgroups(const std::string& root) {
  constexpr std::size_t directories_max = 4096;
  constexpr std::ptrdiff_t scheduler_depth_max = 3;
  CgroupsByJob out;
  std::vector<std::string> found{root};
  for (std::size_t i = 0; i < found.size() && i < directories_max; ++i) {
    const std::string path = found[i].substr(root.size());
    const bool is_scheduler = path.contains("slurm") || path.contains("kubepods");
    const std::string job = is_scheduler ? job_in_groups("0::" + path) : "";
    if (!job.empty()) out.try_emplace(job, found[i]);
    if (!job.empty() || (!is_scheduler && std::ranges::count(path, '/') >= scheduler_depth_max))
      continue;
    if (!may_have_children(found[i]) || (i > 0 && os::cgroup_delegate(found[i]))) continue;
    std::ranges::move(os::child_cgroups(found[i]), std::back_inserter(found));
  }
  return out;
}

std::string cgroup_of(const JobNote& note, const CgroupsByJob& cgroups) {
  auto found = cgroups.find(note.label.name);
  if (found == cgroups.end()) found = cgroups.find("slurm:" + note.sluid);
  if (found == cgroups.end()) return "";
  // The step of a batch script lasts as long as the job.
  std::error_code failed;
  const bool lasts = !note.has_cgroup_only_in_steps ||
                     std::filesystem::exists(found->second + "/step_batch", failed);
  return lasts ? found->second : "";
}

}  // namespace

JobEnds::JobEnds(std::string cgroups, std::string state_file, Clock& clock)
    : cgroups_(std::move(cgroups)), state_file_(std::move(state_file)), clock_(clock) {
  std::istringstream lines(read_text(state_file_).value_or(""));
  for (std::string run, cgroup; std::getline(lines, run) && std::getline(lines, cgroup);)
    jobs_[run].cgroup = cgroup;
}

void JobEnds::forget_others(std::span<const JobNote> notes) {
  if (jobs_.size() <= notes.size()) return;
  std::map<std::string, Job> current;
  for (const JobNote& note : notes)
    current.insert(jobs_.extract(run_of(note)));
  jobs_ = std::move(current);
}

bool JobEnds::has_ended(const JobNote& note) {
  const TickMillis now = clock_.tick();
  Job& job = jobs_.try_emplace(run_of(note), Job{.search_at = now}).first->second;
  if (!job.cgroup.empty()) {
    std::error_code failed;
    return !std::filesystem::exists(job.cgroup, failed) && !failed;
  }
  // A search that is far in the future means that the clock was set back.
  if (now < job.search_at && job.search_at - now <= job.pause) return false;
  job.cgroup = cgroup_of(note, find_job_cgroups(cgroups_));
  job.search_at = now + job.pause;
  job.pause = std::min(job.pause + job.pause, minutes(1));
  if (!job.cgroup.empty()) save();
  return false;
}

bool JobEnds::has_cgroup(const JobNote& note) {
  return !has_ended(note) && !jobs_.at(run_of(note)).cgroup.empty();
}

/// Job records do not survive a reboot, so the file need not either.
void JobEnds::save() const {
  if (state_file_.empty()) return;
  std::string text;
  for (const auto& [run, job] : jobs_)
    if (!job.cgroup.empty()) text += fmt::format("{}\n{}\n", run, job.cgroup);
  PosixCalls calls;
  (void)write_file_soon(calls, state_file_, bytes_of(text));
}

}  // namespace daymark::node
