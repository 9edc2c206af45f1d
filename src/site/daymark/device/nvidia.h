// The driver for NVIDIA GPUs, which calls NVML.
#pragma once

#include <memory>
#include <string>

#include "daymark/base/time.h"
#include "daymark/device/driver.h"

namespace daymark::device {

inline constexpr const char* nvml_name = "libnvidia-ml.so.1";

/// Initialises NVML and counts the GPUs, without attaching to any. A GPU in MIG mode is one chip,
/// whose samples have no utilisation or tensor activity. After errc::device_lost, which reloading
/// the kernel module also causes, open the driver again. `clock` must outlive the driver.
/// Errors: errc::device_library_missing, errc::device_library_old, or errc::device_library_refused
/// with the cause.
[[nodiscard]] Outcome<std::unique_ptr<Driver>> open_nvidia(const std::string& library,
                                                           Clock& clock);

}  // namespace daymark::device
