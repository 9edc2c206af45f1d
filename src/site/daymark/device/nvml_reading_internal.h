// Queries one NVIDIA GPU, and tracks whether it is lost or denied to this process.
#pragma once

#include <optional>

#include "daymark/device/nvml_types_internal.h"

namespace daymark::device::internal {

/// Whether this error code means that none of the library's handles works any more.
[[nodiscard]] constexpr bool is_lost(int code) {
  switch (code) {
    case nvml_code::uninitialized:
    case nvml_code::driver_not_loaded:
    case nvml_code::gpu_is_lost:
    case nvml_code::reset_required:
    case nvml_code::version_mismatch:
    case nvml_code::unknown: return true;
    default: return false;
  }
}

[[nodiscard]] constexpr bool is_denied(int code) {
  return code == nvml_code::no_permission || code == nvml_code::operating_system;
}

/// Queries one GPU, and remembers any error that shows it to be lost. The library must outlive it.
class NvmlReading {
 public:
  NvmlReading(const NvmlLibrary& library, NvmlDevice device) : library_(library), device_(device) {}

  /// Calls the function `name` for this GPU, and returns its status.
  template <class... Arguments>
  [[nodiscard]] int call(FunctionName name, Arguments... arguments) {
    const int code = library_.call(name, device_, arguments...);
    answered_ = answered_ || code == nvml_code::success;
    if (is_lost(code)) lost_ = code;
    if (is_denied(code)) denied_ = code;
    return code;
  }

  /// Returns the value that the function writes through its last argument, or nothing if it fails.
  template <class Value, class... Which>
  [[nodiscard]] std::optional<Value> get(FunctionName name, Which... which) {
    Value out{};
    return call(name, which..., &out) == nvml_code::success ? std::optional(out) : std::nullopt;
  }

  /// Like get, for a struct that begins with its version. It uses the first of `versions` that the
  /// library knows, so list the newest first. Older versions must be prefixes of `Value`.
  template <class Value>
  [[nodiscard]] std::optional<Value> get_versioned(FunctionName name,
                                                   std::initializer_list<unsigned> versions) {
    for (const unsigned version : versions) {
      Value out{};
      out.version = version;
      const int code = call(name, &out);
      if (code == nvml_code::success) return out;
      if (code != nvml_code::struct_mismatch && code != nvml_code::invalid_argument) break;
    }
    return std::nullopt;
  }

  /// NVML's code, if a call showed that the GPU is lost. An unknown error counts only if no call
  /// has succeeded.
  [[nodiscard]] std::optional<int> lost() const {
    return lost_ == nvml_code::unknown && answered_ ? std::nullopt : lost_;
  }

  /// NVML's code, if a call was denied and none succeeded. Some values are for root only.
  [[nodiscard]] std::optional<int> denied() const { return answered_ ? std::nullopt : denied_; }

  /// Whether MIG mode is on. None if the GPU does not support it.
  [[nodiscard]] std::optional<bool> mig_mode() {
    unsigned current = 0;
    unsigned pending = 0;
    if (call("nvmlDeviceGetMigMode", &current, &pending) != nvml_code::success) return std::nullopt;
    return current == nvml::mig_enabled;
  }

 private:
  const NvmlLibrary& library_;
  NvmlDevice device_;
  std::optional<int> lost_;
  std::optional<int> denied_;
  bool answered_ = false;
};

}  // namespace daymark::device::internal
