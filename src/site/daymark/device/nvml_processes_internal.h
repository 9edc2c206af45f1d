// The processes that hold an NVIDIA GPU: those that compute, draw, or do so through MPS.
#pragma once

#include <vector>

#include "daymark/base/failure.h"
#include "daymark/device/driver.h"
#include "daymark/device/nvml_reading_internal.h"

namespace daymark::device::internal {

/// Their numbers as the host counts them, each once, ascending. The error is NVML's code, where no
/// list could be had.
[[nodiscard]] std::expected<std::vector<int>, int> read_processes(NvmlReading& reading);

/// Leaves out an instance whose size or processes NVML does not tell.
[[nodiscard]] std::vector<MigInstance> read_mig_instances(const NvmlLibrary& library,
                                                          NvmlReading& reading);

}  // namespace daymark::device::internal
