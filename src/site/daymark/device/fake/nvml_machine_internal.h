// The machine that the NVML mock shows. The file $DAYMARK_FAKE_NVML describes it, and without that
// variable it has one idle H20. In addition to what machine_internal.h says:
//
// - A GPU without a `serial` line has a serial number that is derived from its UUID. It has none if
//   the line is `serial none` or if it is a GeForce.
// - A GPU with a `pci` line but no `pci_id` has the ID of its name, if the mock knows the name.
// - With `mig on`, the utilisation of the GPU, its encoder and its decoder is not supported.
// - A line `instance0 3 411 412`, for an index from 0 to 6, is a MIG device with its compute slices
//   and its processes. List those in `pids` too, as NVML does for a privileged caller.
// - A handle stays with its UUID when other GPUs are removed from the file.
// - Faults can name `handle`, the call in which NVML attaches to a GPU.
#pragma once

#include "daymark/device/fake/machine_internal.h"

namespace daymark::fake {

inline constexpr Codes nvml_codes{
    .invalid = 2, .unsupported = 3, .too_small = 7, .lost = 15, .denied = 4, .uninitialised = 1};
inline constexpr int nvml_struct_mismatch = 25;

/// The first version of nvmlPciInfo_t.
struct NvmlOldPci {
  char bus[16];
  unsigned domain;
  unsigned bus_number;
  unsigned device;
  unsigned id;  ///< the device ID in the upper half and the vendor ID in the lower
  unsigned subsystem;
};

struct NvmlPci {
  NvmlOldPci old;
  char name[32];
};

[[nodiscard]] Machine& nvml_machine();

}  // namespace daymark::fake
