// Which device files are accelerators here. Drivers get most of their major numbers anew at each
// start of the machine, and when they are loaded.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "daymark/gate/kernel/device_gate.h"

namespace daymark::kernel {

/// The character devices of accelerators' drivers, and of vfio, in the text of /proc/devices: each
/// with any minor number.
[[nodiscard]] std::vector<DeviceNumber> accelerator_majors(std::string_view proc_devices);

/// All accelerators of the machine, sorted: those of /proc/devices, those whose numbers never
/// change, Ascend's by the names of their files, and what draws and computes on AMD's GPUs
/// (/dev/dri). `root` stands before /proc, /dev and /sys. What can't be read is left out.
[[nodiscard]] std::vector<DeviceNumber> accelerator_devices(const std::string& root = "");

/// What a person names: "10:229", "195:*" or "/dev/fuse". Errors: errc::enforce_device;
/// errc::enforce_common_device for what every program opens.
[[nodiscard]] Outcome<DeviceNumber> parse_device(const std::string& named);

/// "10:229", "195:*"
[[nodiscard]] std::string to_text(DeviceNumber device);

}  // namespace daymark::kernel
