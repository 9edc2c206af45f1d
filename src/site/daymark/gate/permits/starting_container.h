// Predicts a container's devices from its OCI bundle while the runtime is still setting it up. This
// is needed because the container's program may open a GPU as soon as it starts.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/gate/oci/container_devices.h"

namespace daymark::permits {

/// The bundle path in a runtime's command line. A relative or empty path refers to the runtime's
/// working directory.
[[nodiscard]] std::string bundle_in(const std::vector<std::string>& arguments);

/// The configuration of the container that `process` is about to become, or nothing if its parent
/// is not a runtime. `processes` is /proc.
[[nodiscard]] std::optional<oci::OciConfig> starting_container(int process,
                                                               const std::string& processes);

/// The GPU device files of this machine that the configuration gives to the container, followed by
/// the UUIDs of the GPUs that NVIDIA's hook will add.
[[nodiscard]] std::vector<std::string> accelerator_files_of(
    const oci::OciConfig& config, std::span<const oci::AcceleratorFile> machine);

/// Replaces each index in NVIDIA_VISIBLE_DEVICES by that GPU's entry in `minors`, if it has one.
[[nodiscard]] std::string with_minor_numbers(const std::string& devices,
                                             std::span<const unsigned> minors);

}  // namespace daymark::permits
