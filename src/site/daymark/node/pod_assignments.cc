#include "daymark/node/pod_assignments.h"

#include "daymark/base/file.h"
#include "daymark/node/pod_devices.h"

namespace daymark::node {

PodAssignments::PodAssignments(const std::string& kubelet, std::string cgroups, Clock& clock)
    : checkpoint_(kubelet + "/device-plugins/kubelet_internal_checkpoint"),
      ends_(std::move(cgroups), "", clock) {}

/// The kubelet removes its checkpoint when it restarts, while the pods keep running.
void PodAssignments::refresh() {
  std::error_code failed;
  const auto changed = std::filesystem::last_write_time(checkpoint_, failed);
  if (failed || std::exchange(changed_, changed) == changed) return;
  const auto assigned =
      read_device_checkpoint(read_text(checkpoint_, device_checkpoint_max).value_or(""));
  if (!assigned) return;
  pods_.clear();
  for (const auto& [uid, devices] : *assigned) {
    std::set<std::string> ids;
    for (const PodDevice& device : devices) {
      // Only the driver knows the size of a MIG instance, so its processes identify its job.
      if (!device.id.starts_with("MIG-")) ids.insert(physical_id(device));
    }
    JobNote& pod = pods_.emplace_back();
    pod.label.name = "pod:" + uid;
    pod.devices.assign(ids.begin(), ids.end());
  }
  ends_.forget_others(pods_);
}

/// The checkpoint keeps a pod that has ended until its devices are needed again.
std::vector<JobNote*> PodAssignments::running() {
  refresh();
  std::vector<JobNote*> out;
  for (JobNote& pod : pods_)
    if (ends_.has_cgroup(pod)) out.push_back(&pod);
  return out;
}

}  // namespace daymark::node
