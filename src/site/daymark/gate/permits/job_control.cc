#include "daymark/gate/permits/job_control.h"

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <functional>
#include <iterator>

#include "daymark/base/path_exists.h"
#include "daymark/gate/job_freezer.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/os/cgroup.h"
#include "daymark/os/proc_fs.h"

namespace daymark::permits {

namespace {

namespace fs = std::filesystem;

bool is_slurm_user_cgroup(const fs::path& cgroup) {
  return cgroup.filename() == "user" &&
         cgroup.parent_path().filename().string().starts_with("step_");
}

/// Applies `act` to all of the job's cgroups and returns the first error. A cgroup that has been
/// removed is no error.
Outcome<void> do_to_all(const FoundJob& job,
                        const std::function<Outcome<void>(const std::string&)>& act) {
  Outcome<void> out;
  for (const std::string& group : work_groups(job)) {
    Outcome<void> done = act(group);
    if (!done && out && path_exists(group)) out = std::move(done);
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

std::vector<std::string> work_groups(const FoundJob& job) {
  std::vector<std::string> out;
  for (const JobCgroup& group : job.groups) {
    const std::size_t before = out.size();
    if (job.name.starts_with("slurm:")) {
      std::ranges::copy_if(os::cgroup_tree(group.folder), std::back_inserter(out),
                           is_slurm_user_cgroup);
    }
    if (out.size() == before) out.push_back(group.folder);
  }
  return out;
}

std::size_t CgroupJobControl::ask_to_save(const FoundJob& job) {
  std::size_t signalled = 0;
  for (const std::string& group : work_groups(job))
    signalled += gate::request_checkpoint(os::cgroup_processes(group));
  return signalled;
}

Outcome<void> CgroupJobControl::freeze(const FoundJob& job) {
  return do_to_all(job, [](const std::string& group) {
    return without_waiting(os::freeze_cgroup(group, Millis{0}));
  });
}

Outcome<void> CgroupJobControl::thaw(const FoundJob& job) {
  return do_to_all(job, os::thaw_cgroup);
}

Outcome<void> CgroupJobControl::kill(const FoundJob& job) {
  return do_to_all(job, [](const std::string& group) {
    return without_waiting(os::kill_cgroup(group, Millis{0}));
  });
}

std::vector<int> processes_in(const std::string& group) {
  return os::cgroup_processes(group);
}

bool catches_save_signal(const std::string& status) {
  return os::status_has_handler(status, SIGUSR1);
}

}  // namespace daymark::permits
