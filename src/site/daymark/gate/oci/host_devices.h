// Finds the device files of this machine's GPUs by their device numbers.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/gate/oci/container_devices.h"

namespace daymark::oci {

/// A device number, or all minor numbers of one major number, that belongs to GPUs.
struct AcceleratorNumber {
  DeviceId id;
  bool any_minor = false;
  /// True if the operator listed it. Each match then counts as a separate GPU, whatever its file is
  /// called.
  bool named = false;
};

/// True if all GPUs share the file. False for files whose names end in a GPU's number, such as
/// /dev/nvidia0, /dev/davinci0, /dev/dri/renderD128 and /dev/vfio/12.
[[nodiscard]] bool is_shared_file(std::string_view path);

/// Returns the files with one of these numbers in the directory and in its driver subdirectories. A
/// number that the operator listed but that has no file is returned with an empty path.
[[nodiscard]] std::vector<AcceleratorFile> find_accelerator_files(
    std::span<const AcceleratorNumber> numbers, const std::string& directory = "/dev");

/// The device number of a character device. Symbolic links are followed.
[[nodiscard]] std::optional<DeviceId> device_at(const std::string& path);

}  // namespace daymark::oci
