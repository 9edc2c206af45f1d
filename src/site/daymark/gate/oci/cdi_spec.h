// The accelerators of this machine as a CDI specification (Container Device Interface 0.5.0), which
// container engines read from /etc/cdi: each device brings the hook that asks for a permit.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/gate/oci/container_devices.h"

namespace daymark::oci {

/// Not nvidia.com/gpu: NVIDIA's own tool writes that.
inline constexpr std::string_view cdi_kind = "daymark/accelerator";
/// A device that brings the hook alone, beside devices of other specifications.
inline constexpr std::string_view cdi_permit = "permit";

/// How the hook is started.
struct CdiHook {
  std::string program;                   ///< absolute path
  std::vector<std::string> arguments;    ///< the first is the program's name
  std::vector<std::string> environment;  ///< "NAME=VALUE"
};

/// "nvidia0", "dri-renderD128"; "10-229" for a number without a file.
[[nodiscard]] std::string cdi_name(const AcceleratorFile& file);

/// JSON. Each accelerator comes with the shared files that its driver needs; "all" is all of them.
[[nodiscard]] std::string print_cdi(std::span<const AcceleratorFile> files, const CdiHook& hook);

}  // namespace daymark::oci
