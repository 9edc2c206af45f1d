// Decides which device files a job's permit does not open, because they belong to other GPUs.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "daymark/gate/kernel/holders.h"
#include "daymark/gate/permits/gpu_allocator.h"

namespace daymark::permits {

/// A device file of a single GPU. Files that all GPUs share, such as /dev/nvidiactl, are not
/// listed.
struct GpuFile {
  kernel::DeviceNumber device;
  std::string path;
  std::string gpu;              ///< It is empty if the installation does not know the GPU.
  bool is_by_position = false;  ///< Only the number in the file's name points to the GPU.

  friend bool operator==(const GpuFile&, const GpuFile&) = default;
};

/// `files` are the guarded files in /dev. NVIDIA's GPUs are added even if they have no file there,
/// because a driver in a container creates its files elsewhere.
[[nodiscard]] std::vector<GpuFile> gpu_files(std::vector<oci::AcceleratorFile> files,
                                             const node::GpuMap& gpus, GpuAllocator& allocator);

/// The files that a job may not open if it was granted the GPUs `own` for `request`.
[[nodiscard]] std::vector<GpuFile> excluded_files(std::vector<GpuFile> files,
                                                  const GpuRequest& request,
                                                  std::span<const std::string> own);

/// The files that one of the processes has open.
[[nodiscard]] std::vector<GpuFile> open_files(std::vector<GpuFile> files,
                                              std::span<const kernel::Holder> holders);

/// The names of the installation's GPUs that one of the processes has open.
[[nodiscard]] std::vector<std::string> open_gpus(const std::vector<GpuFile>& files,
                                                 std::span<const kernel::Holder> holders);

}  // namespace daymark::permits
