// What a container will have, while its runtime still sets it up: by the bundle that the runtime
// was started with (OCI). Its program may open an accelerator as the first thing that it does.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/gate/oci/container_devices.h"

namespace daymark::permits {

/// The bundle that a runtime with this command line works on; relative to its folder where it is
/// not absolute. Empty: that folder itself.
[[nodiscard]] std::string bundle_in(const std::vector<std::string>& arguments);

/// The configuration of the container that `process` is to become: its parent is the runtime.
/// `processes` is /proc. Nothing where no runtime is at work.
[[nodiscard]] std::optional<oci::OciConfig> starting_container(int process,
                                                               const std::string& processes);

/// Device files of this machine's accelerators that the container gets, as far as it names them.
[[nodiscard]] std::vector<std::string> accelerator_files_of(
    const oci::OciConfig& config, std::span<const oci::AcceleratorFile> machine);

}  // namespace daymark::permits
