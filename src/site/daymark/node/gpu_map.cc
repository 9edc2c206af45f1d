#include "daymark/node/gpu_map.h"

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "daymark/agent/last_state.h"
#include "daymark/base/file.h"
#include "daymark/base/text.h"
#include "daymark/device/matching.h"
#include "daymark/node/installation/gpus/gpu_survey.h"

namespace daymark::node {

namespace {

/// The PCI device behind a GPU's device file, according to the kernel.
struct DeviceAddress {
  std::string pci;        ///< As sysfs spells it.
  std::string uuid = {};  ///< Only NVIDIA's driver reports it.
};

namespace fs = std::filesystem;

using Addresses = std::vector<DeviceAddress>;

std::vector<fs::path> entries_in(const fs::path& directory) {
  std::vector<fs::path> out;
  std::error_code failed;
  for (fs::directory_iterator at(directory, failed), end; !failed && at != end;
       at.increment(failed))
    out.push_back(at->path());
  return out;
}

std::string text_in(const fs::path& file) {
  constexpr std::size_t size_max = 65'536;
  return read_text(file, size_max).value_or("");
}

/// The word after `key` in the line that starts with it.
std::string word_after(const std::string& text, const std::string& key) {
  const std::size_t at = ("\n" + text).find("\n" + key);
  std::string out;
  if (at != std::string::npos) std::istringstream(text.substr(at + key.size())) >> out;
  return out;
}

std::optional<unsigned> number_after(std::string_view text, std::string_view prefix) {
  if (!text.starts_with(prefix)) return std::nullopt;
  unsigned out = 0;
  const char* const last = text.data() + text.size();
  const auto [end, error] = std::from_chars(text.data() + prefix.size(), last, out);
  return error == std::errc{} && end == last ? std::optional(out) : std::nullopt;
}

Addresses pci_parent_of(const fs::path& node) {
  std::error_code none;
  const std::string name = fs::read_symlink(node / "device", none).filename();
  const std::string pci = device::canonical_pci_address(name);
  return pci.empty() ? Addresses{} : Addresses{{pci}};
}

Addresses nvidia_addresses(unsigned minor, const fs::path& proc) {
  for (const fs::path& gpu : entries_in(proc / "driver/nvidia/gpus")) {
    const std::string text = text_in(gpu / "information");
    if (number_after(word_after(text, "Device Minor:"), "") != minor) continue;
    // The driver prints question marks until it has initialised the GPU.
    const std::string uuid = word_after(text, "GPU UUID:");
    return {{device::canonical_pci_address(gpu.filename().string()),
             uuid.contains('?') ? std::string() : uuid}};
  }
  return {};
}

/// The partitions of an AMD GPU after the first are platform devices. Only the compute driver's
/// topology has their address, in the form bus << 8 | device << 3 | partition.
Addresses render_addresses(unsigned minor, const fs::path& sysfs) {
  Addresses out = pci_parent_of(sysfs / "class/drm" / fmt::format("renderD{}", minor));
  if (!out.empty()) return out;
  for (const fs::path& node : entries_in(sysfs / "class/kfd/kfd/topology/nodes")) {
    const std::string text = text_in(node / "properties");
    const auto value = [&](const char* key) { return number_after(word_after(text, key), ""); };
    const std::optional<unsigned> place = value("location_id ");
    if (value("drm_render_minor ") != minor || !place) continue;
    return {{fmt::format("{:04x}:{:02x}:{:02x}.0", value("domain ").value_or(0),
                         (*place >> 8U) & 0xFFU, (*place >> 3U) & 0x1FU)}};
  }
  return {};
}

Addresses partition_addresses(const std::string& name, const fs::path& sysfs) {
  for (const fs::path& node : entries_in(sysfs / "devices/platform" / name / "drm")) {
    if (const auto minor = number_after(node.filename().string(), "renderD"))
      return render_addresses(*minor, sysfs);
  }
  return {};
}

Addresses card_addresses(const std::string& name, const fs::path& sysfs) {
  const fs::path node = sysfs / "class/drm" / name;
  std::error_code none;
  const std::string parent = fs::read_symlink(node / "device", none).filename();
  return parent.starts_with("amdgpu_xcp") ? partition_addresses(parent, sysfs)
                                          : pci_parent_of(node);
}

Addresses group_addresses(unsigned group, const fs::path& sysfs) {
  Addresses out;
  for (const fs::path& member :
       entries_in(sysfs / "kernel/iommu_groups" / std::to_string(group) / "devices")) {
    std::string pci = device::canonical_pci_address(member.filename().string());
    if (!pci.empty()) out.push_back({std::move(pci)});
  }
  return out;
}

/// `device` is as for GpuMap::find. The result is empty if the kernel does not say, and has several
/// entries only for an IOMMU group.
Addresses addresses_of(const std::string& device, const KernelDirectories& kernel) {
  const fs::path sysfs = kernel.sysfs;
  const std::string name = fs::path(device).filename();
  if (const auto minor = number_after(device, "/dev/nvidia"))
    return nvidia_addresses(*minor, kernel.proc);
  if (const auto minor = number_after(device, "/dev/dri/renderD"))
    return render_addresses(*minor, sysfs);
  if (number_after(device, "/dev/dri/card")) return card_addresses(name, sysfs);
  if (const auto group = number_after(device, "/dev/vfio/")) return group_addresses(*group, sysfs);
  if (number_after(device, "/dev/vfio/devices/vfio"))
    return pci_parent_of(sysfs / "class/vfio-dev" / name);
  if (device.starts_with("amdgpu_xcp")) return partition_addresses(name, sysfs);
  std::string pci = device::canonical_pci_address(device);
  return pci.empty() ? Addresses{} : Addresses{{std::move(pci)}};
}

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
  std::vector<fs::path> gpus = entries_in(fs::path(kernel_.proc) / "driver/nvidia/gpus");
  std::ranges::sort(gpus);
  std::vector<unsigned> out;
  for (const fs::path& gpu : gpus) {
    if (const auto minor =
            number_after(word_after(text_in(gpu / "information"), "Device Minor:"), ""))
      out.push_back(*minor);
  }
  return out;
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
