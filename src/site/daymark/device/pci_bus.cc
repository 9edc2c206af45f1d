#include "daymark/device/pci_bus.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <filesystem>
#include <set>

#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/device/matching.h"

namespace daymark::device {

namespace {

// The base class and the subclass.
constexpr std::uint32_t pci_vga_controller = 0x0300;
constexpr std::uint32_t pci_3d_controller = 0x0302;
constexpr std::uint32_t pci_processing_accelerator = 0x1200;

constexpr std::uint32_t pci_vendor_nvidia = 0x10de;
constexpr std::uint32_t pci_vendor_amd = 0x1002;
constexpr std::uint32_t pci_vendor_huawei = 0x19e5;

/// The Instinct MI25 to MI250X are display controllers, like any Radeon. Later ones are processing
/// accelerators.
constexpr auto early_instinct_ids = std::to_array<std::uint32_t>(
    {0x6860, 0x6864, 0x686c, 0x66a0, 0x66a1, 0x7388, 0x738c, 0x738e, 0x7408, 0x740c, 0x740f});

/// Reads an attribute such as "0x10de". Returns 0 if it is missing or malformed.
std::uint32_t pci_attribute(const std::filesystem::path& file) {
  const std::string text = read_text(file.string(), 65'536).value_or("");
  std::uint32_t out = 0;
  if (text.starts_with("0x")) std::from_chars(text.data() + 2, text.data() + text.size(), out, 16);
  return out;
}

/// Returns an empty name for any other device, such as an NVSwitch or Huawei's BMC.
std::string_view accelerator_driver(std::uint32_t vendor, std::uint32_t id, std::uint32_t kind) {
  const bool is_accelerator = kind == pci_processing_accelerator;
  switch (vendor) {
    case pci_vendor_nvidia:
      return kind == pci_vga_controller || kind == pci_3d_controller ? "nvidia" : "";
    case pci_vendor_amd:
      return is_accelerator || std::ranges::count(early_instinct_ids, id) != 0 ? "amd" : "";
    case pci_vendor_huawei: return is_accelerator ? "ascend" : "";
    default: return {};
  }
}

/// The address without its function, in which the partitions of an AMD card differ.
std::string pci_slot(std::string_view address) {
  const std::string whole = canonical_pci_address(address);
  return whole.substr(0, whole.find('.'));
}

std::set<std::string> pci_slots_of(std::span<const Identity> cards) {
  std::set<std::string> out;
  for (const Identity& card : cards) {
    out.insert(pci_slot(card.pci));
    for (const Part& part : card.parts)
      out.insert(pci_slot(part.pci));
  }
  return out;
}

}  // namespace

std::vector<PciAccelerator> list_pci_accelerators(const std::string& sysfs) {
  std::vector<PciAccelerator> out;
  std::error_code failed;
  for (std::filesystem::directory_iterator at(sysfs + "/bus/pci/devices", failed), end;
       !failed && at != end; at.increment(failed)) {
    const std::uint32_t vendor = pci_attribute(at->path() / "vendor");
    const std::uint32_t id = pci_attribute(at->path() / "device");
    const std::string_view driver =
        accelerator_driver(vendor, id, pci_attribute(at->path() / "class") >> 8U);
    if (driver.empty()) continue;
    std::error_code missing;
    out.push_back(
        {std::string(driver), at->path().filename().string(),
         fmt::format("{:04x}:{:04x}", vendor, id),
         std::filesystem::read_symlink(at->path() / "driver", missing).filename().string(),
         std::filesystem::is_symlink(at->path() / "physfn", missing)});
  }
  std::ranges::sort(out, {}, &PciAccelerator::address);
  return out;
}

std::vector<PciAccelerator> unlisted_accelerators(std::span<const PciAccelerator> bus,
                                                  std::span<const Identity> cards) {
  const auto slot_of = [](const PciAccelerator& device) { return pci_slot(device.address); };
  const std::set<std::string> slots = pci_slots_of(cards);
  std::set<std::string> drivers;
  std::set<std::string> ids;
  for (const std::string& slot : slots) {
    const auto listed = std::ranges::find(bus, slot, slot_of);
    if (listed == bus.end()) return {};
    drivers.insert(listed->kernel_driver);
    ids.insert(listed->pci_id);
  }
  std::vector<PciAccelerator> out;
  for (const PciAccelerator& device : bus) {
    const bool is_like_listed = device.kernel_driver.empty()
                                    ? ids.contains(device.pci_id)
                                    : drivers.contains(device.kernel_driver);
    if (is_like_listed && !device.is_virtual_function && !slots.contains(slot_of(device)))
      out.push_back(device);
  }
  return out;
}

}  // namespace daymark::device
