// The device files of this machine's accelerators, found by their numbers.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/gate/oci/container_devices.h"

namespace daymark::oci {

/// Numbers of device files that are accelerators.
struct AcceleratorNumber {
  DeviceId id;
  bool any_minor = false;
  /// By a person: each of them is an accelerator of its own, whatever its file is called.
  bool named = false;
};

/// Whether all accelerators share the file: not /dev/nvidia0, /dev/davinci0, /dev/dri/renderD128 or
/// /dev/vfio/12, whose names end in the number of one.
[[nodiscard]] bool is_shared_file(std::string_view path);

/// One for each file in `folder` and the folders of drivers below it that has such a number. A
/// number that a person named and that no file has there stands for itself.
[[nodiscard]] std::vector<AcceleratorFile> find_accelerator_files(
    std::span<const AcceleratorNumber> numbers, const std::string& folder = "/dev");

/// That of a character device; follows links.
[[nodiscard]] std::optional<DeviceId> device_at(const std::string& path);

}  // namespace daymark::oci
