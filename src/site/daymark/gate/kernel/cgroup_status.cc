#include "daymark/gate/kernel/cgroup_status.h"

#include <algorithm>
#include <filesystem>

#include "daymark/gate/kernel/cgroups.h"
#include "daymark/os/cgroup.h"

namespace daymark::kernel {

CgroupStatus cgroup_status(const GateSnapshot& gate, const std::string& group) {
  return cgroup_status(gate, group, {});
}

CgroupStatus cgroup_status(const GateSnapshot& gate, const std::string& group,
                           std::span<const DeviceNumber> devices) {
  CgroupStatus out;
  const std::filesystem::path root = os::cgroup_mount();
  std::filesystem::path at = (root.string() + group);
  if (group.ends_with('/')) at = at.parent_path();
  for (; at.string().size() >= root.string().size(); at = at.parent_path()) {
    out.is_guarded |= std::ranges::find(gate.groups, at.string()) != gate.groups.end();
    const auto id = id_of_group(at.string());
    if (!id) continue;
    const auto permit = std::ranges::lower_bound(gate.permits, *id, {}, &Permit::group);
    const bool is_there = permit != gate.permits.end() && permit->group == *id &&
                          std::ranges::find_first_of(devices, permit->excluded) == devices.end();
    if (is_there) out.permit = std::max(out.permit.value_or(Millis{0}), permit->left);
  }
  return out;
}

}  // namespace daymark::kernel
