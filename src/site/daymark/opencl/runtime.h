// The part of OpenCL 1.2 that the prover uses. The library is loaded at run time and its functions
// are declared here, so neither the build nor any other command needs OpenCL.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <variant>
#include <vector>

#include "daymark/base/failure.h"

namespace daymark::opencl {

/// A device stays valid until the process ends.
struct Device {
  void* library = nullptr;
  void* id = nullptr;
  std::string name;  ///< The device's number and name, safe to print.
  bool is_gpu = false;
  std::uint64_t memory_bytes = 0;  ///< The total. OpenCL does not report how much is free.
  std::uint64_t buffer_bytes_max = 0;
};

/// Lists the devices of all platforms, which may be none. Errors: errc::compute_no_opencl.
[[nodiscard]] Outcome<std::vector<Device>> find_devices(
    const std::string& library_name = "libOpenCL.so.1");

/// An OpenCL object, such as a buffer, which is released with its last copy.
using Handle = std::shared_ptr<void>;

/// Runs the kernels of one program on one device, in order. After the first failure, calls do
/// nothing and reads return zeros, so check status() before using a result. Not thread-safe.
class Queue {
 public:
  /// Compiles `source` with the macros IS_GPU and NVIDIA_MAJOR (the compute capability, or 0).
  Queue(Device device, const char* source);

  [[nodiscard]] const Device& device() const { return device_; }

  /// Errors: errc::compute_memory, errc::compute_device.
  [[nodiscard]] Outcome<void> status() const { return status_; }

  [[nodiscard]] Handle allocate(std::size_t bytes);
  void write(const Handle& buffer, std::span<const std::byte> bytes);

  /// Starts at least `items` work items. The kernel receives `items` and then the arguments.
  void run(const std::string& name, std::uint64_t items,
           std::initializer_list<std::variant<std::uint64_t, Handle>> arguments);

  /// Waits for all kernels, and returns `count` items from index `first`.
  template <class Item>
  [[nodiscard]] std::vector<Item> read(const Handle& buffer, std::size_t first, std::size_t count) {
    std::vector<Item> out(count);
    read_bytes(buffer, first * sizeof(Item), std::as_writable_bytes(std::span(out)));
    return out;
  }

 private:
  void read_bytes(const Handle& buffer, std::size_t offset, std::span<std::byte> out);
  void record(const char* function, int code);
  template <class... Arguments>
  void call(const char* function, Arguments... arguments);
  template <class... Arguments>
  Handle create(const char* function, const char* release, Arguments... arguments);

  Device device_;
  Outcome<void> status_;
  Handle context_;
  Handle queue_;
  Handle program_;
  std::map<std::string, Handle> kernels_;
};

}  // namespace daymark::opencl
