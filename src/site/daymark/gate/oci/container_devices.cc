#include "daymark/gate/oci/container_devices.h"

#include <algorithm>
#include <set>

namespace daymark::oci {

namespace {

/// runc applies an allow rule of type 'a' to all devices, whatever numbers it gives.
bool rule_matches(const DeviceRule& rule, DeviceId device) {
  if (rule.type == 'a' && rule.allow) return true;
  return rule.type != 'b' && rule.opens && rule.major.value_or(device.major) == device.major &&
         rule.minor.value_or(device.minor) == device.minor;
}

bool is_below(const std::string& file, const std::string& directory) {
  return directory == "/" || (file.starts_with(directory) && file.size() > directory.size() &&
                              (directory.ends_with('/') || file[directory.size()] == '/'));
}

/// Decides which device files a container can reach.
class Contents {
 public:
  Contents(const OciConfig& config, const DeviceAt& device_at)
      : config_(config), has_no_rules_(config.rules.empty()) {
    for (const std::string& path : config.binds) {
      if (const std::optional<DeviceId> device = device_at(path)) bound_.insert(*device);
    }
  }

  [[nodiscard]] bool has(const AcceleratorFile& file) const {
    if (may_open(config_.rules, file.id) || bound_.contains(file.id)) return true;
    const auto covers = [&](const std::string& directory) {
      return is_below(file.path, directory);
    };
    return has_no_rules_ && (std::ranges::find(config_.nodes, file.id) != config_.nodes.end() ||
                             std::ranges::any_of(config_.binds, covers));
  }

 private:
  const OciConfig& config_;
  bool has_no_rules_;
  std::set<DeviceId> bound_;
};

/// Counts the GPUs in "0,1", "all" or "GPU-3f2c…". Partitions of one GPU ("0:1,0:2") count once.
std::size_t named_devices(std::string_view list, std::size_t all) {
  if (list == "all") return all;
  std::set<std::string_view> out;
  while (!list.empty()) {
    const std::size_t end = std::min(list.find(','), list.size());
    const std::string_view one = list.substr(0, end);
    if (!one.empty()) out.insert(one.substr(0, one.find(':')));
    list.remove_prefix(std::min(end + 1, list.size()));
  }
  return out.size();
}

}  // namespace

bool may_open(std::span<const DeviceRule> rules, DeviceId device) {
  bool out = false;
  for (const DeviceRule& rule : rules) {
    if (rule_matches(rule, device)) out = rule.allow;
  }
  return out;
}

std::uint32_t accelerators_in(const OciConfig& config, std::span<const AcceleratorFile> machine,
                              const DeviceAt& device_at) {
  const Contents contents(config, device_at);
  std::set<DeviceId> own;
  bool is_shared_open = false;
  std::size_t all = 0;
  for (const AcceleratorFile& file : machine) {
    all += file.shared ? 0U : 1U;
    if (!contents.has(file)) continue;
    is_shared_open |= file.shared;
    if (!file.shared) own.insert(file.id);
  }
  const std::size_t open = std::max<std::size_t>(own.size(), is_shared_open ? 1 : 0);
  return static_cast<std::uint32_t>(std::max(open, named_devices(config.nvidia_devices, all)));
}

}  // namespace daymark::oci
