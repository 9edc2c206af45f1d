#include "daymark/gate/permits/gpu_files.h"

#include <algorithm>

namespace daymark::permits {

std::vector<GpuFile> gpu_files(std::vector<oci::AcceleratorFile> files, const node::GpuMap& gpus,
                               GpuAllocator& allocator) {
  constexpr std::uint32_t nvidia_major = 195;
  for (const unsigned minor : gpus.nvidia_minors()) {
    const std::string path = "/dev/nvidia" + std::to_string(minor);
    if (std::ranges::count(files, path, &oci::AcceleratorFile::path) == 0)
      files.push_back({{nvidia_major, minor}, path});
  }
  std::vector<GpuFile> identified;
  std::vector<GpuFile> numbered;
  for (const oci::AcceleratorFile& file : files) {
    const kernel::DeviceNumber device{file.id.major, file.id.minor};
    const node::GpuLookup found = gpus.find(file.path);
    // Network cards are passed through in the same way as GPUs.
    if (found.gpu.empty() && file.path.starts_with("/dev/vfio/")) continue;
    if (!found.gpu.empty() || found.is_foreign) {
      identified.push_back({device, file.path, found.gpu});
    } else if (const auto number = accelerator_number(file.path)) {
      numbered.push_back({device, file.path, allocator.gpu_at(*number), true});
    }
  }
  return identified.empty() ? numbered : identified;
}

std::vector<GpuFile> excluded_files(std::vector<GpuFile> files, const GpuRequest& request,
                                    std::span<const std::string> own) {
  if (request.is_guessed) return {};
  std::erase_if(files, [&](const GpuFile& file) {
    // A position says nothing about a GPU that the scheduler named by its UUID.
    if (file.is_by_position && !request.gpus.empty()) return true;
    // A scheduler's index may be either the GPU's position or the number of its file.
    const std::optional<unsigned> number = accelerator_number(file.path);
    return std::ranges::count(own, file.gpu) > 0 ||
           (number && std::ranges::count(request.named, *number) > 0);
  });
  return files;
}

std::vector<GpuFile> open_files(std::vector<GpuFile> files,
                                std::span<const kernel::Holder> holders) {
  std::erase_if(files, [&](const GpuFile& file) {
    return std::ranges::none_of(holders, [&](const kernel::Holder& holder) {
      return std::ranges::binary_search(holder.devices, file.device);
    });
  });
  return files;
}

std::vector<std::string> open_gpus(const std::vector<GpuFile>& files,
                                   std::span<const kernel::Holder> holders) {
  std::vector<std::string> out;
  for (const GpuFile& file : open_files(files, holders))
    if (!file.gpu.empty() && std::ranges::count(out, file.gpu) == 0) out.push_back(file.gpu);
  return out;
}

}  // namespace daymark::permits
