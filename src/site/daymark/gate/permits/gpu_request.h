// Determines which GPUs a job was given. Slurm's prolog and the kubelet report that. For other
// containers, the device files in their own /dev decide, and for services the settings.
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
#include "daymark/gate/permits/kubelet.h"
#include "daymark/node/gpu_map.h"
#include "daymark/node/job_notes.h"

namespace daymark::permits {

struct GpuRequest {
  /// The positions of the GPUs that nothing else identifies. If this and `gpus` are empty, any free
  /// GPUs will do.
  std::vector<unsigned> named = {};  // NOLINT(readability-redundant-member-init)
  std::uint32_t chips = 0;           ///< GPUs on this host, or 0 if the job uses none.
  std::uint32_t world = 0;           ///< GPUs that work together across all hosts.
  /// The approved program, if the licence requires one.
  std::shared_ptr<const ProgramProofs> program = {};  // NOLINT(readability-redundant-member-init)
  /// The request is provisional. A container that is starting has no /dev of its own yet, and a
  /// script can run for a while before it starts its approved program.
  bool is_open = false;
  /// A system pod, such as a GPU monitor, which is permitted without taking a GPU.
  bool is_keeper = false;
  /// The job's SLURM_JOB_GPUS if it is malformed, and otherwise empty.
  std::string invalid_gpus = {};
  std::vector<std::string> gpus = {};  ///< The names of the identified GPUs, sorted.
  /// A device of the job that is not one of the installation's GPUs, for which it is refused.
  std::string foreign_device = {};
  std::string problem = {};  ///< Why the job's GPUs are unknown, for the log.
  /// The scheduler chose the GPUs without identifying them, so the permit must open all of them.
  bool is_guessed = false;

  [[nodiscard]] bool accepts_any() const { return gpus.empty() && named.empty(); }

  friend bool operator==(const GpuRequest&, const GpuRequest&) = default;
};

/// Returns 3 for "/dev/nvidia3" and 1 for "/dev/dri/renderD129", or nothing for a device file that
/// all GPUs share.
[[nodiscard]] std::optional<unsigned> accelerator_number(const std::string& path);

struct RequestSources {
  std::string notes = node::default_notes_folder;
  std::string processes = "/proc";
  /// The directory in which Kubernetes, as root, creates NAMESPACE_NAME_UID for each pod.
  std::string pods = "/var/log/pods";
};

/// What has been found in the containers of a job.
struct ContainerFiles {
  std::set<std::string> accelerators = {};  ///< Device files.
  std::set<std::pair<std::uint64_t, std::uint64_t>> roots = {};
  bool is_open = false;         ///< The result is provisional.
  bool has_privileged = false;  ///< A container has all of the host's device files.
};

struct RequestRules {
  std::vector<oci::AcceleratorNumber> guarded = {};  // NOLINT(*-redundant-member-init)
  std::vector<std::string> keepers = {};             // NOLINT(*-redundant-member-init)
  node::GpuMap gpus = {};
  /// Without a kubelet, a pod has the GPUs whose files its unprivileged containers have.
  std::shared_ptr<Kubelet> kubelet = {};
};

/// Returns a name such as "kube-system/nvidia-device-plugin-x7k2p", or an empty string.
[[nodiscard]] std::string pod_named(const std::string& uid, const std::string& folder);

/// Like pod_named, for a job's name. It is empty if the job is not a pod.
[[nodiscard]] std::string pod_of_job(const std::string& job, const std::string& logs);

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
  struct DeviceFiles {
    std::vector<std::string> paths;
    bool is_privileged = false;
  };

  [[nodiscard]] GpuRequest chips_of(const FoundJob& job);
  [[nodiscard]] GpuRequest of_slurm_job(const FoundJob& job);
  [[nodiscard]] GpuRequest of_pod(const FoundJob& job);
  [[nodiscard]] GpuRequest of_pod_devices(const FoundJob& job, const PodDevices& devices);
  [[nodiscard]] GpuRequest of_files(const ContainerFiles& files) const;
  [[nodiscard]] GpuRequest of_devices(const std::set<std::string>& devices) const;
  [[nodiscard]] ContainerFiles files_of(const FoundJob& job, bool counts_privileged);
  void add_files_of(int process, bool counts_privileged, ContainerFiles& out);
  [[nodiscard]] DeviceFiles files_at_start(int process) const;
  [[nodiscard]] bool is_system_pod(const std::string& name) const;

  RequestSources places_;
  node::JobNotes notes_;
  RequestRules rules_;
  /// The device files of starting containers by process ID, so that each runtime configuration is
  /// read once.
  std::map<int, DeviceFiles> starting_;
  JobPrograms programs_;
};

}  // namespace daymark::permits
