#include "daymark/gate/permits/gpu_request.h"

#include <algorithm>
#include <charconv>
#include <set>

#include <fnmatch.h>
#include <sys/stat.h>

#include "daymark/gate/permits/pod_resources.h"
#include "daymark/gate/permits/starting_container.h"
#include "daymark/node/pod_devices.h"
#include "daymark/os/cgroup.h"
#include "daymark/os/proc_fs.h"

namespace daymark::permits {

namespace {

/// A pod has few containers, and all processes of a container share one /dev.
constexpr std::size_t inspected_max = 256;

constexpr std::size_t starting_max = 1024;
constexpr std::string_view pod_prefix = "pod:";

/// The device and inode of a process's root directory.
using RootIdentity = std::pair<std::uint64_t, std::uint64_t>;

std::optional<RootIdentity> root_at(const std::string& path) {
  struct stat about{};
  if (::stat(path.c_str(), &about) != 0) return std::nullopt;
  return RootIdentity{about.st_dev, about.st_ino};
}

GpuRequest any_chips(std::size_t count) {
  GpuRequest out;
  out.chips = out.world = static_cast<std::uint32_t>(count);
  return out;
}

template <class T>
void sort_unique(std::vector<T>& items) {
  std::ranges::sort(items);
  items.erase(std::ranges::unique(items).begin(), items.end());
}

bool names_gpus(const GpuRequest& request) {
  return !request.gpus.empty() || !request.named.empty() || !request.foreign_device.empty();
}

bool is_part_of(const GpuRequest& part, const GpuRequest& whole) {
  return part.foreign_device.empty() && std::ranges::includes(whole.gpus, part.gpus) &&
         std::ranges::includes(whole.named, part.named);
}

}  // namespace

std::optional<unsigned> accelerator_number(const std::string& path) {
  if (oci::is_shared_file(path)) return std::nullopt;
  constexpr unsigned first_render_node = 128;
  const std::size_t digits = path.find_last_not_of("0123456789") + 1;
  unsigned out = 0;
  std::from_chars(path.data() + digits, path.data() + path.size(), out);
  if (!path.contains("/renderD")) return out;
  return out < first_render_node ? std::nullopt : std::optional(out - first_render_node);
}

std::string pod_named(const std::string& uid, const std::string& folder) {
  return node::pod_names(folder)[uid];
}

std::string pod_of_job(const std::string& job, const std::string& logs) {
  return job.starts_with(pod_prefix) ? pod_named(job.substr(pod_prefix.size()), logs) : "";
}

bool GpuRequestFinder::is_system_pod(const std::string& name) const {
  return std::ranges::any_of(rules_.keepers, [&](const std::string& pattern) {
    return pattern.contains('/') && ::fnmatch(pattern.c_str(), name.c_str(), 0) == 0;
  });
}

GpuRequest GpuRequestFinder::of(const FoundJob& job) {
  GpuRequest out = chips_of(job);
  if (out.chips == 0 || !programs_.are_asked()) return out;
  out.program = programs_.of(job);
  out.is_open |= out.program == nullptr;
  return out;
}

GpuRequest GpuRequestFinder::chips_of(const FoundJob& job) {
  if (job.chips > 0) return any_chips(job.chips);
  if (job.name.starts_with("slurm:")) return of_slurm_job(job);
  return job.name.starts_with(pod_prefix) ? of_pod(job) : of_files(files_of(job, true));
}

/// A device that nothing identifies counts by the number in its name.
GpuRequest GpuRequestFinder::of_devices(const std::set<std::string>& devices) const {
  GpuRequest out;
  for (const std::string& device : devices) {
    const node::GpuLookup found = rules_.gpus.find(device);
    if (!found.gpu.empty()) {
      out.gpus.push_back(found.gpu);
    } else if (found.is_foreign) {
      // Network cards are passed through in the same way as GPUs.
      if (!device.starts_with("/dev/vfio/")) out.foreign_device = device;
    } else if (const auto number = accelerator_number(device)) {
      out.named.push_back(*number);
    }
  }
  sort_unique(out.gpus);
  sort_unique(out.named);
  const std::size_t least = devices.empty() ? 0 : 1;
  out.chips = out.world =
      static_cast<std::uint32_t>(std::max(out.gpus.size() + out.named.size(), least));
  return out;
}

GpuRequest GpuRequestFinder::of_files(const ContainerFiles& files) const {
  GpuRequest out = of_devices(files.accelerators);
  out.is_open = files.is_open;
  return out;
}

GpuRequest GpuRequestFinder::of_slurm_job(const FoundJob& job) {
  const node::JobNote* const note = notes_.job_named(job.name);
  GpuRequest out;
  if (note == nullptr) {
    out.is_open = true;
    out.problem = "Daymark's prolog has not recorded this job, so it gets no permit";
    return out;
  }
  out = of_devices({note->devices.begin(), note->devices.end()});
  std::size_t here = note->devices.size();
  if (!names_gpus(out)) {
    if (!note->gpus.empty()) here = note->gpus.size();
    out = any_chips(here);
    out.named = note->gpus;
    out.invalid_gpus = note->invalid_gpus;
    out.is_guessed = here > 0 && out.named.empty();
  }
  // On one node, several devices may be the dies or partitions of a single GPU.
  if (note->chips > here) out.world = note->chips;
  return out;
}

GpuRequest GpuRequestFinder::of_pod(const FoundJob& job) {
  const std::string uid = job.name.substr(pod_prefix.size());
  const std::optional<KubeletPod> pod = rules_.kubelet ? rules_.kubelet->pod(uid) : std::nullopt;
  GpuRequest out;
  out.is_keeper = is_system_pod(pod ? pod->name : pod_named(uid, places_.pods));
  if (out.is_keeper) return out;
  if (!pod) return of_files(files_of(job, false));
  out = of_pod_devices(job, pod->devices);
  out.is_open |= !pod->is_complete;
  return out;
}

/// IDs that identify a GPU are final. For the others, such as those of MIG instances, the device
/// files of the pod's containers decide.
GpuRequest GpuRequestFinder::of_pod_devices(const FoundJob& job, const PodDevices& devices) {
  std::set<std::string> known;
  std::set<std::string> suggested;
  std::size_t unidentified = 0;
  for (const PodDevice& device : devices) {
    const node::GpuLookup found = rules_.gpus.find(physical_id(device));
    if (!found.gpu.empty() || (found.is_foreign && is_gpu_resource(device))) {
      known.insert(physical_id(device));
    } else if (is_gpu_resource(device)) {
      ++unidentified;
      if (std::string file = suggested_file(device); !file.empty())
        suggested.insert(std::move(file));
    }
  }
  if (unidentified == 0) return of_devices(known);
  ContainerFiles files = files_of(job, false);
  suggested.insert(known.begin(), known.end());
  files.accelerators.insert(known.begin(), known.end());
  const GpuRequest expected = of_devices(suggested);
  const GpuRequest seen = of_devices(files.accelerators);
  GpuRequest out = names_gpus(expected) && is_part_of(seen, expected) ? expected : seen;
  if (!names_gpus(out) && (files.has_privileged || seen.chips > 0)) out = any_chips(unidentified);
  // NVIDIA's hook adds device files to a container that has already been created.
  out.is_open = files.is_open || !names_gpus(seen);
  // The pod's next container may have another GPU, which the runtime confines it to.
  out.is_guessed = true;
  return out;
}

/// A process that still has the host's root is being set up, so we read its runtime's
/// configuration.
void GpuRequestFinder::add_files_of(int process, bool counts_privileged, ContainerFiles& out) {
  const std::string root = os::ProcFs(places_.processes).path(process, "root");
  const std::optional<RootIdentity> folder = root_at(root);
  if (!folder) return;
  DeviceFiles found;
  if (folder == root_at(os::ProcFs(places_.processes).path(1, "root")) || folder == root_at("/")) {
    out.is_open = true;
    if (starting_.size() > starting_max) starting_.clear();
    const auto [known, is_new] = starting_.try_emplace(process);
    if (is_new) known->second = files_at_start(process);
    found = known->second;
  } else {
    starting_.erase(process);
    if (!out.roots.insert(*folder).second) return;
    for (const auto& file : oci::find_accelerator_files(rules_.guarded, root + "/dev"))
      found.paths.push_back(file.path.substr(root.size()));
    found.is_privileged = oci::device_at(root + "/dev/kmsg").has_value();
  }
  out.has_privileged |= found.is_privileged && !found.paths.empty();
  if (counts_privileged || !found.is_privileged)
    out.accelerators.insert(found.paths.begin(), found.paths.end());
}

GpuRequestFinder::DeviceFiles GpuRequestFinder::files_at_start(int process) const {
  auto config = starting_container(process, places_.processes);
  if (!config) return {};
  config->nvidia_devices = with_minor_numbers(config->nvidia_devices, rules_.gpus.nvidia_minors());
  constexpr oci::DeviceId kernel_log{1, 11};
  return {accelerator_files_of(*config, oci::find_accelerator_files(rules_.guarded)),
          oci::may_open(config->rules, kernel_log)};
}

ContainerFiles GpuRequestFinder::files_of(const FoundJob& job, bool counts_privileged) {
  ContainerFiles out;
  std::size_t inspected = 0;
  for (const JobCgroup& group : job.groups) {
    // The runtime creates a container's cgroup before its process, while the sandbox already runs.
    for (const std::string& child : os::child_cgroups(group.folder))
      out.is_open |= os::cgroup_processes(child).empty();
    for (const int process : os::cgroup_processes(group.folder))
      if (++inspected <= inspected_max) add_files_of(process, counts_privileged, out);
  }
  out.is_open |= inspected == 0;
  return out;
}

}  // namespace daymark::permits
