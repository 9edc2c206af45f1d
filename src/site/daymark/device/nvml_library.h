// NVIDIA's management library (NVML). Daymark only queries it and changes no setting.
#pragma once

#include <expected>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "daymark/device/runtime_library.h"

namespace daymark::device {

/// The return codes of NVML that Daymark distinguishes.
namespace nvml_code {
inline constexpr int success = 0;
inline constexpr int uninitialized = 1;
inline constexpr int invalid_argument = 2;
inline constexpr int not_supported = 3;
inline constexpr int no_permission = 4;
inline constexpr int insufficient_size = 7;
inline constexpr int driver_not_loaded = 9;
inline constexpr int library_not_found = 12;
inline constexpr int function_not_found = 13;
inline constexpr int gpu_is_lost = 15;
inline constexpr int reset_required = 16;
inline constexpr int operating_system = 17;  ///< A cgroup blocks the device.
inline constexpr int version_mismatch = 18;  ///< The library and the kernel module differ.
inline constexpr int struct_mismatch = 25;   ///< The library does not know a struct's version.
inline constexpr int unknown = 999;          ///< For example after a reload of the driver.
}  // namespace nvml_code

/// Explains an error code from NVML's initialisation, and suggests a remedy.
[[nodiscard]] std::string explain_nvml_code(int code);

/// An nvmlDevice_t, which is valid until the library shuts down.
using NvmlDevice = void*;

/// A GPU's identifiers. Those that it does not report are empty.
struct NvmlIdentity {
  std::string name;
  std::string uuid;
  std::string serial;  ///< That of the board, which two GPUs may share.
  std::string vbios;
  std::string pci;
  std::string pci_id = {};  ///< such as "10de:2330"
};

/// The initialised library, which is shut down with the object. It is thread-safe, as NVML is.
class NvmlLibrary {
 public:
  /// `name` is as for dlopen. The error is NVML's code, or library_not_found.
  [[nodiscard]] static std::expected<NvmlLibrary, int> open(const std::string& name);

  /// Returns the status of the function `name`, or function_not_found if the library lacks it.
  template <class... Arguments>
  [[nodiscard]] int call(FunctionName name, Arguments... arguments) const {
    return library_.call(name, arguments...).value_or(nvml_code::function_not_found);
  }

  /// Returns the string that the function `name` reports for the GPU, or an empty one if it fails.
  [[nodiscard]] std::string text(FunctionName name, NvmlDevice device) const;

  [[nodiscard]] std::string driver_version() const;

  /// The number of GPUs, including those that are lost or that this process may not open.
  [[nodiscard]] std::expected<unsigned, int> device_count() const;

  /// Attaches to a GPU. This is the first call that can block on it.
  [[nodiscard]] std::expected<NvmlDevice, int> device(unsigned index) const;

  /// The result of device() for every GPU.
  [[nodiscard]] std::vector<std::expected<NvmlDevice, int>> devices() const;

  [[nodiscard]] NvmlIdentity identify(NvmlDevice device) const;

 private:
  explicit NvmlLibrary(RuntimeLibrary library) : library_(std::move(library)) {}

  RuntimeLibrary library_;
};

}  // namespace daymark::device
