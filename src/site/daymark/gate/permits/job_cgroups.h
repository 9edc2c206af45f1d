// The jobs of a machine, by the control groups below its slices. Linux only.
//
// Schedulers and container engines name their groups after what runs there (node/job_names.h). A
// job's groups are the topmost that bear its name: what is below them belongs to it. A name counts
// as a keeper's only where its group and all above it are root's alone (PROTOCOL §12.7).
#pragma once

#include <optional>
#include <string>
#include <unordered_map>
#include <vector>

#include "daymark/gate/kernel/device_gate.h"
#include "daymark/gate/permits/settings.h"
#include "daymark/net/descriptor.h"

namespace daymark::permits {

struct JobCgroup {
  std::string folder;
  kernel::GroupId id;
  std::uint64_t parts = 0;  ///< another number when groups right below it came or went
  friend bool operator==(const JobCgroup&, const JobCgroup&) = default;
};

struct FoundJob {
  /// "slurm:12", "pod:UID", "container:ID", or "service:train.service" for those that the settings
  /// name.
  std::string name;
  std::vector<JobCgroup> groups;  ///< sorted by folder
  /// Of a service by the settings; 0 where the job itself tells.
  std::uint32_t chips = 0;
  bool is_keeper = false;  ///< gets its permit without a chip

  friend bool operator==(const FoundJob&, const FoundJob&) = default;
};

/// Not thread-safe.
class JobCgroupScanner {
 public:
  /// `root` is where groups are mounted, `slices` are folders below it that may be missing.
  JobCgroupScanner(std::string root, std::vector<std::string> slices,
                   const PermitSettings& settings);

  /// What is there now, by name. From then on `wait` notices every change of it.
  [[nodiscard]] std::vector<FoundJob> look();

  /// Whether groups came or went within `longest`; returns as soon as one did.
  [[nodiscard]] bool wait(Millis longest) const;

 private:
  using Jobs = std::unordered_map<std::string, FoundJob>;

  /// `user`: to whom the folder or one above it is delegated.
  void walk(const std::string& folder, unsigned depth, std::optional<unsigned> user, Jobs& out);
  void watch(const std::string& folder) const;
  [[nodiscard]] FoundJob job_at(const std::string& folder, std::optional<unsigned> user);
  [[nodiscard]] FoundJob name_of(const std::string& folder) const;

  std::string root_;
  std::vector<std::string> slices_;
  std::vector<ServiceRule> services_;
  std::vector<std::string> keepers_;
  std::unordered_map<std::string, FoundJob> names_;  ///< by folder: expressions take time
  net::Descriptor changes_;
};

}  // namespace daymark::permits
