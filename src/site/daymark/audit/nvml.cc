#include "daymark/audit/nvml.h"

#include <fmt/format.h>

#include "daymark/audit/errors.h"
#include "daymark/device/nvml_inventory.h"

namespace daymark::audit {

std::string nvml_cause(int code) {
  switch (code) {
    case device::nvml_code::driver_not_loaded:
      return "the driver's kernel module is not loaded; run modprobe nvidia, or check the kernel "
             "log to see why it fails to load (code 9)";
    case device::nvml_code::version_mismatch:
      return "the driver's library and kernel module have different versions, which can happen "
             "after an upgrade; reboot or reload the module (code 18)";
    case device::nvml_code::no_permission:
      return "this user is not allowed to open /dev/nvidia*; run the command as a user who is "
             "(code 4)";
    case device::nvml_code::gpu_is_lost:
      return "a GPU has fallen off the bus; reboot, and check the kernel log for Xid errors (code "
             "15)";
    default: return fmt::format("the library returned code {} (nvmlReturn_t in nvml.h)", code);
  }
}

Outcome<NvmlReport> read_nvml(const std::string& library) {
  const auto nvml = device::NvmlLibrary::open(library);
  if (!nvml && nvml.error() == device::nvml_code::library_not_found) {
    return refuse(errc::audit_nvml_missing, library);
  }
  if (!nvml) return refuse(errc::audit_nvml_refused, library, nvml_cause(nvml.error()));
  NvmlReport out;
  out.driver = nvml->driver_version();
  out.protection = device::read_protection(*nvml);
  for (const auto& device : nvml->devices()) {
    if (!device) continue;
    device::NvmlIdentity found = nvml->identify(*device);
    out.devices.push_back({std::move(found.name), std::move(found.uuid), std::move(found.serial),
                           std::move(found.pci), std::move(found.vbios)});
    out.inventories.push_back(device::read_inventory(*nvml, *device).value_or(device::Inventory{}));
  }
  return out;
}

}  // namespace daymark::audit
