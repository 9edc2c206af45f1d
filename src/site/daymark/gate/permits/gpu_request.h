// How many accelerators a job is to have, and which: by its scheduler's note, by the settings, or
// by the device files that its own /dev has.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "daymark/gate/oci/host_devices.h"
#include "daymark/gate/permits/job_programs.h"
#include "daymark/node/job_notes.h"

namespace daymark::permits {

struct GpuRequest {
  /// Numbers of accelerators, as their device files have them; empty: any that are free.
  std::vector<unsigned> named = {};  // NOLINT(readability-redundant-member-init)
  std::uint32_t chips = 0;           ///< on this host; 0: the job has no use for any
  std::uint32_t world = 0;           ///< that work together, on all hosts
  /// Where licences ask for one.
  std::shared_ptr<const ProgramProofs> program = {};  // NOLINT(readability-redundant-member-init)
  /// Whether it may still turn out otherwise: a container that begins has no /dev of its own yet,
  /// and a script runs for a while before its approved program.
  bool is_open = false;
  /// A pod that watches over accelerators: it gets its permit without a chip.
  bool is_keeper = false;

  friend bool operator==(const GpuRequest&, const GpuRequest&) = default;
};

/// "/dev/nvidia3" is 3, "/dev/dri/renderD129" 1; none for files that name no single one.
[[nodiscard]] std::optional<unsigned> accelerator_number(const std::string& path);

struct RequestSources {
  std::string notes = node::default_notes_folder;
  std::string processes = "/proc";
  /// Where Kubernetes has a folder NAMESPACE_NAME_UID for each pod, made by root.
  std::string pods = "/var/log/pods";
};

/// What the containers of a job have.
struct ContainerFiles {
  std::set<std::string> accelerators = {};  ///< device files
  std::set<std::pair<std::uint64_t, std::uint64_t>> roots = {};
  bool is_open = false;  ///< as in Need
};

struct RequestRules {
  std::vector<oci::AcceleratorNumber> guarded = {};  // NOLINT(*-redundant-member-init)
  std::vector<std::string> keepers = {};             // NOLINT(*-redundant-member-init)
};

/// "kube-system/nvidia-device-plugin-x7k2p"; empty where nothing tells.
[[nodiscard]] std::string pod_named(const std::string& uid, const std::string& folder);

/// Not thread-safe.
class GpuRequestFinder {
 public:
  GpuRequestFinder(RequestSources places, RequestRules rules, JobPrograms programs)
      : places_(std::move(places)),
        notes_(places_.notes),
        rules_(std::move(rules)),
        programs_(std::move(programs)) {}

  [[nodiscard]] GpuRequest of(const FoundJob& job);

 private:
  [[nodiscard]] GpuRequest chips_of(const FoundJob& job);
  [[nodiscard]] GpuRequest of_containers(const FoundJob& job);
  void add_files_of(int process, ContainerFiles& out);
  [[nodiscard]] std::vector<std::string> files_at_start(int process) const;
  [[nodiscard]] bool is_keeper(const FoundJob& job) const;

  RequestSources places_;
  node::JobNotes notes_;
  RequestRules rules_;
  /// Those that begin, by process: a runtime's configuration is read once.
  std::map<int, std::vector<std::string>> starting_;
  JobPrograms programs_;
};

}  // namespace daymark::permits
