// Finds accelerators on the PCI bus, which needs no vendor's driver or library.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/device/driver.h"

namespace daymark::device {

struct PciAccelerator {
  std::string vendor;   ///< "nvidia", "amd" or "ascend", as in Driver::name.
  std::string address;  ///< Such as "0000:1b:00.0".
  std::string pci_id;   ///< Such as "10de:2330".
  /// Such as "nvidia" or "vfio-pci". Empty if no driver is bound to the device.
  std::string kernel_driver = {};  // NOLINT(readability-redundant-member-init)
  bool is_virtual_function = false;

  friend bool operator==(const PciAccelerator&, const PciAccelerator&) = default;
};

/// Lists NVIDIA GPUs, AMD Instinct accelerators and Ascend NPUs, ordered by address. `sysfs` is
/// normally "/sys". Returns none if the bus cannot be read, as in some containers.
[[nodiscard]] std::vector<PciAccelerator> list_pci_accelerators(const std::string& sysfs);

/// Returns the accelerators that a library should have listed along with `cards`: those that have
/// the same kernel driver as one of the cards, or no driver and the same PCI ID. This leaves out
/// virtual functions and GPUs that are passed through to a virtual machine. Returns none if one of
/// the cards cannot be found on the bus, because the addresses are then not comparable.
[[nodiscard]] std::vector<PciAccelerator> unlisted_accelerators(std::span<const PciAccelerator> bus,
                                                                std::span<const Identity> cards);

}  // namespace daymark::device
