#include "daymark/gate/oci/host_devices.h"

#include <algorithm>
#include <array>
#include <filesystem>

#include <sys/stat.h>
#include <sys/sysmacros.h>

namespace daymark::oci {

namespace {

namespace fs = std::filesystem;

bool is_among(const AcceleratorNumber& number, DeviceId device) {
  return number.id.major == device.major && (number.any_minor || number.id.minor == device.minor);
}

/// Sorted by path. Symbolic links, such as those in /dev/char, are skipped, because their targets
/// are found anyway.
std::vector<AcceleratorFile> files_in(const std::string& directory) {
  std::vector<AcceleratorFile> out;
  for (const char* const part : {"", "/dri", "/vfio", "/vfio/devices", "/nvidia-caps"}) {
    std::error_code failed;
    for (fs::directory_iterator entry(directory + part, failed), end; !failed && entry != end;
         entry.increment(failed)) {
      std::error_code none;
      if (entry->is_symlink(none) || !entry->is_character_file(none)) continue;
      std::string path = entry->path().string();
      const std::optional<DeviceId> device = device_at(path);
      if (device) out.push_back({*device, std::move(path)});
    }
  }
  std::ranges::sort(out, {}, &AcceleratorFile::path);
  return out;
}

}  // namespace

bool is_shared_file(std::string_view path) {
  const std::size_t digits = path.find_last_not_of("0123456789") + 1;
  if (digits == path.size()) return true;
  constexpr std::array<std::string_view, 5> own{"/nvidia", "/davinci", "/dri/renderD", "/vfio/",
                                                "/vfio/devices/vfio"};
  const std::string_view stem = path.substr(0, digits);
  return std::ranges::none_of(own, [&](std::string_view end) { return stem.ends_with(end); });
}

std::vector<AcceleratorFile> find_accelerator_files(std::span<const AcceleratorNumber> numbers,
                                                    const std::string& directory) {
  std::vector<AcceleratorFile> out;
  for (AcceleratorFile& file : files_in(directory)) {
    bool is_one = false;
    bool is_named = false;
    for (const AcceleratorNumber& number : numbers) {
      const bool fits = is_among(number, file.id);
      is_one |= fits;
      is_named |= fits && number.named;
    }
    file.shared = !is_named && is_shared_file(file.path);
    if (is_one) out.push_back(std::move(file));
  }
  for (const AcceleratorNumber& number : numbers) {
    const bool is_there = std::ranges::find(out, number.id, &AcceleratorFile::id) != out.end();
    if (number.named && !number.any_minor && !is_there) out.push_back({.id = number.id});
  }
  return out;
}

std::optional<DeviceId> device_at(const std::string& path) {
  struct stat status{};

  if (::stat(path.c_str(), &status) != 0 || !S_ISCHR(status.st_mode)) return std::nullopt;
  return DeviceId{::gnu_dev_major(status.st_rdev), ::gnu_dev_minor(status.st_rdev)};
}

}  // namespace daymark::oci
