// Finds the device numbers of this machine's accelerators. Most major numbers are assigned when a
// driver is loaded, so they can change at every boot.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/gate/kernel/device_gate.h"

namespace daymark::kernel {

/// Parses the text of /proc/devices and returns the character devices of accelerator drivers and
/// vfio, each with any_minor.
[[nodiscard]] std::vector<DeviceNumber> accelerator_majors(std::string_view proc_devices);

/// Returns all accelerator devices, sorted: those in /proc/devices, those with fixed numbers,
/// Ascend devices found by file name, and the display and render nodes of AMD GPUs (/dev/dri).
/// `root` is prepended to /proc, /dev and /sys. Unreadable files are skipped.
[[nodiscard]] std::vector<DeviceNumber> accelerator_devices(const std::string& root = "");

/// Parses a device given as "10:229", "195:*" or "/dev/fuse". Errors: errc::enforce_device, or
/// errc::enforce_common_device for devices that every program needs, such as /dev/null.
[[nodiscard]] Outcome<DeviceNumber> parse_device(const std::string& named);

/// Formats a device as "10:229" or "195:*".
[[nodiscard]] std::string to_text(DeviceNumber device);

}  // namespace daymark::kernel
