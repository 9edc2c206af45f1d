#include "daymark/node/gpu_map.h"

#include <algorithm>

#include "daymark/agent/last_state.h"
#include "daymark/base/text.h"
#include "daymark/node/device_address.h"
#include "daymark/node/installation/gpus/gpu_survey.h"

namespace daymark::node {

namespace {

using installation::GovernedChip;

bool is_known_as(const GovernedChip& gpu, const std::string& identifier) {
  const auto is_it = [wanted = ascii_lower(identifier)](const std::string& own) {
    return !own.empty() && ascii_lower(own) == wanted;
  };
  return is_it(gpu.uuid) || is_it(gpu.pci) || std::ranges::any_of(gpu.aliases, is_it);
}

}  // namespace

GpuMap::GpuMap(std::vector<GovernedChip> gpus, std::function<bool(const std::string&)> is_absent,
               KernelDirectories kernel)
    : gpus_(std::move(gpus)), is_absent_(std::move(is_absent)), kernel_(std::move(kernel)) {}

GpuMap GpuMap::of(const installation::Directory& directory, std::vector<GovernedChip> gpus) {
  return {std::move(gpus),
          [directory](const std::string& name) { return agent::was_absent(directory.state(name)); },
          {.sysfs = installation::sysfs_root()}};
}

std::string GpuMap::gpu_where(const std::function<bool(const GovernedChip&)>& matches) const {
  std::vector<std::string> found;
  for (const GovernedChip& gpu : gpus_)
    if (matches(gpu)) found.push_back(gpu.part_of.empty() ? gpu.name : gpu.part_of);
  while (found.size() > 1 && is_absent_(found.back()))
    found.pop_back();
  return found.empty() ? std::string() : found.back();
}

/// Another UUID at the same address is another card.
std::string GpuMap::gpu_at(const std::string& pci, const std::string& uuid) const {
  std::string out = gpu_where([&](const GovernedChip& gpu) { return is_known_as(gpu, uuid); });
  if (!out.empty()) return out;
  return gpu_where([&](const GovernedChip& gpu) {
    return is_known_as(gpu, pci) && (uuid.empty() || gpu.uuid.empty());
  });
}

std::vector<unsigned> GpuMap::nvidia_minors() const {
  return nvidia_minors_in(kernel_);
}

GpuLookup GpuMap::find(const std::string& device) const {
  const std::vector<DeviceAddress> addresses = addresses_of(device, kernel_);
  if (addresses.empty())
    return {gpu_where([&](const GovernedChip& gpu) { return is_known_as(gpu, device); })};
  for (const auto& [pci, uuid] : addresses)
    if (std::string gpu = gpu_at(pci, uuid); !gpu.empty()) return {std::move(gpu)};
  const auto has_address = [](const GovernedChip& gpu) { return !gpu.pci.empty(); };
  return {.is_foreign = std::ranges::any_of(gpus_, has_address)};
}

}  // namespace daymark::node
