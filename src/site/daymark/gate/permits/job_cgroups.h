// Finds the jobs on this machine by scanning the cgroups below its slices. Linux only.
//
// Schedulers and container engines name cgroups after their jobs (node/job_names.h). A job consists
// of the topmost cgroups with its name and everything below them. A cgroup is accepted as a system
// service only if nobody but root controls it and its ancestors, because anyone else could choose
// the name.
#pragma once

#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "daymark/gate/kernel/device_gate.h"
#include "daymark/gate/permits/settings.h"
#include "daymark/net/descriptor.h"
#include "daymark/node/job_notes.h"

namespace daymark::permits {

struct JobCgroup {
  std::string folder;
  kernel::GroupId id;
  std::uint64_t parts = 0;  ///< The link count, which changes as child cgroups come and go.
  friend bool operator==(const JobCgroup&, const JobCgroup&) = default;
};

struct FoundJob {
  /// "slurm:12", "pod:UID", "container:ID", or "service:train.service" for a service in the
  /// settings.
  std::string name;
  std::vector<JobCgroup> groups;  ///< Sorted by directory.
  /// A service's GPU count from the settings, or 0 if it must be read from the job.
  std::uint32_t chips = 0;
  bool is_keeper = false;  ///< A system service, which is permitted without taking a GPU.

  friend bool operator==(const FoundJob&, const FoundJob&) = default;
};

/// Not thread-safe.
class JobCgroupScanner {
 public:
  /// `root` is the cgroup mount. `slices` are directories below it, which need not exist.
  JobCgroupScanner(std::string root, std::vector<std::string> slices,
                   const PermitSettings& settings);

  /// Sets the directory of the prolog's notes, which name the jobs of Slurm 26.05 and later.
  void use_notes(std::string directory) { notes_ = node::JobNotes(std::move(directory)); }

  /// Returns the current jobs, sorted by name. wait() detects any change after this call.
  [[nodiscard]] std::vector<FoundJob> look();

  /// Waits up to `longest` for a cgroup to be created or removed, and returns whether one was.
  /// It also returns when `other` is a descriptor that has become readable.
  [[nodiscard]] bool wait(Millis longest, int other = -1) const;

 private:
  using Jobs = std::unordered_map<std::string, FoundJob>;

  /// `user` is the user to whom the directory or one of its ancestors is delegated.
  void walk(const std::string& directory, unsigned depth, std::optional<unsigned> user, Jobs& out);
  void watch(const std::string& directory) const;
  [[nodiscard]] FoundJob job_at(const std::string& directory, std::optional<unsigned> user);
  [[nodiscard]] FoundJob name_of(const std::string& directory) const;

  std::string root_;
  std::vector<std::string> slices_;
  std::vector<ServiceRule> services_;
  std::vector<std::string> system_services_;
  /// Caches the slow name matching, by directory.
  std::unordered_map<std::string, FoundJob> names_;
  node::JobNotes notes_{node::notes_directory()};
  net::Descriptor changes_;
};

}  // namespace daymark::permits
