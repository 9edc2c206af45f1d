#include "daymark/node/job_names.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <regex>

#include <sys/stat.h>
#include <unistd.h>

namespace daymark::node {

namespace {

/// Users can create cgroups with arbitrarily long paths.
constexpr std::size_t groups_max = 8192;

struct GroupName {
  const char* prefix;
  std::regex pattern;  ///< The first capture group is the job's ID.
};

const std::array<GroupName, 3>& group_names() {
  static const std::array<GroupName, 3> out{{
      {"slurm:", std::regex("/[^/\n]*slurm[^\n]*/job_([0-9]{1,10})(?![0-9])")},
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
  for (const std::string& path : {directory, directory + "/cgroup.procs"}) {
    struct stat about{};
    if (::stat(path.c_str(), &about) != 0) continue;
    const bool is_trusted = about.st_uid == 0 || about.st_uid == ::geteuid();
    const bool is_shared =
        (about.st_mode & S_IWOTH) != 0 ||
        ((about.st_mode & S_IWGRP) != 0 && about.st_gid != 0 && about.st_gid != ::getegid());
    if (!is_trusted || is_shared) return about.st_uid;
  }
  return std::nullopt;
}

std::string user_job_name(const std::string& job, std::optional<unsigned> user) {
  return user && !job.empty() ? job + "@" + std::to_string(*user) : job;
}

std::string job_of_process_groups(std::string_view groups, std::string root) {
  std::string job = job_in_groups(groups);
  const std::size_t line = groups.starts_with("0::") ? 0 : groups.find("\n0::");
  if (job.empty() || line == std::string_view::npos) return job;
  if (std::error_code none; root.empty()) {
    const bool is_hybrid = std::filesystem::exists("/sys/fs/cgroup/unified/cgroup.procs", none);
    root = is_hybrid ? "/sys/fs/cgroup/unified" : "/sys/fs/cgroup";
  }
  std::string_view path = groups.substr(groups.find("::", line) + 2);
  path = path.substr(0, std::min(path.find('\n'), groups_max));
  std::optional<unsigned> user;
  for (std::size_t end = path.find('/', 1); !user && end != std::string_view::npos;
       end = path.find('/', end + 1)) {
    const std::string above(path.substr(0, end));
    if (job_in_groups("0::" + above) == job) break;
    user = delegate_of(root + above);
  }
  return user_job_name(job, user);
}

}  // namespace daymark::node
