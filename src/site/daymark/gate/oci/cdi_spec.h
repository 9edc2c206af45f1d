// Describes this machine's GPUs as a Container Device Interface (CDI 0.5.0) specification, which
// container engines read from /etc/cdi. Requesting any of the devices also installs the hook that
// checks the container.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/gate/oci/container_devices.h"

namespace daymark::oci {

/// We don't use nvidia.com/gpu, because NVIDIA's own tool writes that kind.
inline constexpr std::string_view cdi_kind = "daymark/accelerator";
/// A device that only installs the hook, for use alongside devices from other specifications.
inline constexpr std::string_view cdi_permit = "permit";

/// The command line and environment of the hook.
struct CdiHook {
  std::string program;                   ///< An absolute path.
  std::vector<std::string> arguments;    ///< The first one is the program's name.
  std::vector<std::string> environment;  ///< Each has the form "NAME=VALUE".
};

/// The CDI device name, such as "nvidia0" or "dri-renderD128", or "10-229" for a device number that
/// has no file.
[[nodiscard]] std::string cdi_name(const AcceleratorFile& file);

/// Returns the specification as JSON. Each GPU includes the shared files that its driver needs, and
/// the device "all" includes every GPU.
[[nodiscard]] std::string print_cdi(std::span<const AcceleratorFile> files, const CdiHook& hook);

}  // namespace daymark::oci
