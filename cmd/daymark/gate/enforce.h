// What the commands of the kernel gate share: enforce, open, admin and holders.
#pragma once

#include <string>
#include <vector>

#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/node/installation/directory.h"

namespace daymark::cli {

/// Names the person behind a command that runs as root, for the gate's log.
[[nodiscard]] std::string calling_user();

[[nodiscard]] std::vector<std::string> device_texts(
    const std::vector<kernel::DeviceNumber>& devices);

/// Thaws the jobs below these cgroup directories that the gate has frozen.
void thaw_jobs(const std::vector<std::string>& slices, const installation::Directory& folder);

}  // namespace daymark::cli
