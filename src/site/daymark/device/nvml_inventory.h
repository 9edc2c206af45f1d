// Reads the components, links and protection settings of NVIDIA GPUs from NVML.
#pragma once

#include <expected>

#include "daymark/device/inventory.h"
#include "daymark/device/nvml_library.h"

namespace daymark::device {

/// The error is NVML's code if the GPU is lost.
[[nodiscard]] std::expected<Inventory, int> read_inventory(const NvmlLibrary& library,
                                                           NvmlDevice device);

/// Reads the settings of the whole host. Those that an older library lacks are absent.
[[nodiscard]] Protection read_protection(const NvmlLibrary& library);

}  // namespace daymark::device
