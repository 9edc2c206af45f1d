#include "daymark/node/job_names.h"

#include <algorithm>
#include <array>
#include <regex>

#include "daymark/node/job_notes.h"
#include "daymark/os/cgroup.h"
#include "daymark/os/proc_fs.h"

namespace daymark::node {

namespace {

/// Users can create cgroups with arbitrarily long paths.
constexpr std::size_t groups_max = 8192;

struct GroupName {
  const char* prefix;
  std::regex pattern;  ///< The first capture group is the job's ID.
};

const std::array<GroupName, 4>& group_names() {
  static const std::array<GroupName, 4> out{{
      {"slurm:", std::regex("/[^/\n]*slurm[^\n]*/job_([0-9]{1,10})(?![0-9])")},
      // Slurm 26.05 uses the job's SLUID, which is in Crockford's base 32.
      {"slurm:", std::regex("slurmstepd[^/\n]*/(s[0-9A-Z]{13})(?![^/\n])")},
      // With the systemd cgroup driver, the dashes in the UID become underscores.
      {"pod:", std::regex("kubepods[^\n]*pod([0-9a-f]{8}[0-9a-f_-]{24,28})")},
      {"container:", std::regex("(?:^|[^0-9a-f])([0-9a-f]{12})[0-9a-f]{52}(?![0-9a-f])")},
  }};
  return out;
}

}  // namespace

std::string job_in_groups(std::string_view groups) {
  const std::string text(groups.substr(0, groups_max));
  for (const GroupName& one : group_names()) {
    std::smatch found;
    if (!std::regex_search(text, found, one.pattern)) continue;
    std::string id = found[1];
    std::ranges::replace(id, '_', '-');
    return one.prefix + id;
  }
  return {};
}

std::optional<unsigned> delegate_of(const std::string& directory) {
  return os::cgroup_delegate(directory);
}

std::string user_job_name(const std::string& job, std::optional<unsigned> user) {
  return user && !job.empty() ? job + "@" + std::to_string(*user) : job;
}

std::string job_of_process_groups(std::string_view groups, std::string root) {
  std::string job = job_in_groups(groups);
  const std::string path = os::parse_cgroup_path(groups).substr(0, groups_max);
  if (job.empty() || path.empty()) return job;
  if (root.empty()) root = os::cgroup_mount();
  std::string name = JobNotes(notes_directory()).numbered_name(job);
  if (root.empty()) return name;
  std::optional<unsigned> user;
  for (std::size_t end = path.find('/', 1); !user && end != std::string::npos;
       end = path.find('/', end + 1)) {
    const std::string above = path.substr(0, end);
    if (job_in_groups("0::" + above) == job) break;
    user = os::cgroup_delegate(root + above);
  }
  return user_job_name(name, user);
}

}  // namespace daymark::node
