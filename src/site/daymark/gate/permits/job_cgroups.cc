#include "daymark/gate/permits/job_cgroups.h"

#include <algorithm>
#include <array>
#include <filesystem>

#include <fnmatch.h>
#include <poll.h>
#include <sys/inotify.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daymark/node/job_names.h"
#include "daymark/os/cgroup.h"

namespace daymark::permits {

namespace {

namespace fs = std::filesystem;

/// The kernel gate searches this many cgroup levels for a permit.
constexpr unsigned depth_max = 8;
constexpr std::size_t names_max = 65'536;

bool matches(const std::string& pattern, const std::string& name) {
  return ::fnmatch(pattern.c_str(), name.c_str(), 0) == 0;
}

/// A cgroup's ID is the inode of its directory. It is 0 if the cgroup has been removed.
JobCgroup group_at(const std::string& directory) {
  struct stat about{};
  if (::stat(directory.c_str(), &about) != 0) return {directory, {}, 0};
  return {directory, {about.st_ino}, about.st_nlink};
}

/// A container's monitor process has a cgroup with the container's name, but must keep running.
bool is_monitor(std::string_view name) {
  return name.contains("conmon");
}

}  // namespace

JobCgroupScanner::JobCgroupScanner(std::string root, std::vector<std::string> slices,
                                   const PermitSettings& settings)
    : root_(std::move(root)),
      slices_(std::move(slices)),
      services_(settings.services),
      system_services_(system_service_patterns(settings)),
      changes_(::inotify_init1(IN_CLOEXEC | IN_NONBLOCK)) {}

FoundJob JobCgroupScanner::name_of(const std::string& directory) const {
  const std::string name = fs::path(directory).filename().string();
  const auto matches_name = [&](const std::string& pattern) { return matches(pattern, name); };
  if (is_monitor(name)) return {};
  const std::string job = node::job_in_groups("0::" + directory.substr(root_.size()));
  if (!job.empty()) return {job, {}, 0, false};
  const auto rule = std::ranges::find_if(services_, matches_name, &ServiceRule::pattern);
  if (rule == services_.end()) return {};
  return {"service:" + name, {}, rule->chips, false};
}

FoundJob JobCgroupScanner::job_at(const std::string& directory, std::optional<unsigned> user) {
  const std::string name = directory.substr(directory.rfind('/') + 1);
  const auto matches_name = [&](const std::string& pattern) { return matches(pattern, name); };
  if (!user && std::ranges::any_of(system_services_, matches_name) &&
      !os::cgroup_delegate(directory)) {
    return {"keeper:" + name, {}, 0, true};
  }
  if (names_.size() >= names_max) names_.clear();
  const auto [known, is_new] = names_.try_emplace(directory);
  if (is_new) known->second = name_of(directory);
  FoundJob out = known->second;
  out.name = node::user_job_name(notes_.numbered_name(out.name), user);
  return out;
}

void JobCgroupScanner::watch(const std::string& directory) const {
  // If the kernel's inotify limit is reached, new cgroups are found by the next scan.
  ::inotify_add_watch(changes_.get(), directory.c_str(), IN_CREATE | IN_DELETE | IN_ONLYDIR);
}

void JobCgroupScanner::walk(const std::string& directory, unsigned depth,
                            std::optional<unsigned> user, Jobs& out) {
  // Watch before listing, so that a cgroup created in between is not missed.
  watch(directory);
  if (!user) user = os::cgroup_delegate(directory);
  for (const std::string& path : os::child_cgroups(directory)) {
    const FoundJob found = job_at(path, user);
    if (found.name.empty()) {
      if (depth < depth_max) walk(path, depth + 1, user, out);
      continue;
    }
    watch(path);
    JobCgroup group = group_at(path);
    if (group.id.value == 0) continue;
    const auto job = out.try_emplace(found.name, found).first;
    job->second.groups.push_back(std::move(group));
  }
}

std::vector<FoundJob> JobCgroupScanner::look() {
  Jobs found;
  watch(root_);
  for (const std::string& slice : slices_) {
    std::optional<unsigned> user;
    for (std::size_t end = slice.find('/', root_.size() + 1); !user && end != std::string::npos;
         end = slice.find('/', end + 1))
      user = os::cgroup_delegate(slice.substr(0, end));
    walk(slice, 1, user, found);
  }
  std::vector<FoundJob> out;
  out.reserve(found.size());
  for (auto& [name, job] : found) {
    std::ranges::sort(job.groups, {}, &JobCgroup::folder);
    out.push_back(std::move(job));
  }
  std::ranges::sort(out, {}, &FoundJob::name);
  return out;
}

bool JobCgroupScanner::wait(Millis longest, int other) const {
  std::array<pollfd, 2> ready{{{changes_.get(), POLLIN, 0}, {other, POLLIN, 0}}};
  if (::poll(ready.data(), ready.size(), static_cast<int>(longest.value)) <= 0) return false;
  std::array<char, 65'536> events{};
  while (::read(changes_.get(), events.data(), events.size()) > 0) {
  }
  return true;
}

}  // namespace daymark::permits
