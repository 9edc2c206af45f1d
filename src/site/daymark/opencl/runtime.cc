#include <bit>

#include <dlfcn.h>
#include <fmt/format.h>

#include "daymark/base/text.h"
#include "daymark/inventory/compute/errors.h"
#include "daymark/opencl/prover.h"

namespace daymark::opencl {

namespace {

// The constants of the same names in the OpenCL headers of Khronos.
constexpr int cl_mem_object_allocation_failure = -4;
constexpr int cl_out_of_host_memory = -6;
constexpr unsigned cl_true = 1;
constexpr unsigned cl_device_type = 0x1000;
constexpr unsigned cl_device_max_mem_alloc_size = 0x1010;
constexpr unsigned cl_device_global_mem_size = 0x101F;
constexpr unsigned cl_device_name = 0x102B;
constexpr unsigned cl_program_build_log = 0x1183;
constexpr unsigned cl_device_compute_capability_major_nv = 0x4000;
constexpr std::uint64_t cl_mem_read_write = 1;
constexpr std::uint64_t cl_device_type_gpu = 4;
constexpr std::uint64_t cl_device_type_all = 0xFFFFFFFF;

/// The arguments must have the exact sizes of the C function's parameters. Every OpenCL loader
/// exports all functions that are used here. The sanitizer would compare our types with C's.
template <class Returned = int, class... Arguments>
__attribute__((no_sanitize("undefined"))) Returned call_opencl(void* library, const char* function,
                                                               Arguments... arguments) {
  return std::bit_cast<Returned (*)(Arguments...)>(dlsym(library, function))(arguments...);
}

/// Calls a function once for the length of its result and once for the items. A failure, which is
/// how OpenCL reports that there are none, gives an empty result.
template <class Item, class Count, class... Arguments>
std::vector<Item> query_list(void* library, const char* function, Arguments... arguments) {
  Count count = 0;
  if (call_opencl(library, function, arguments..., Count{0}, nullptr, &count) != 0) return {};
  std::vector<Item> out(count);
  if (call_opencl(library, function, arguments..., count, out.data(), nullptr) != 0) return {};
  return out;
}

template <class... Arguments>
std::string query_text(void* library, const char* function, Arguments... arguments) {
  std::vector<char> text = query_list<char, std::size_t>(library, function, arguments...);
  text.push_back('\0');
  return sanitise(text.data());
}

/// Returns 0 if the device does not have the property.
template <class Number = std::uint64_t>
Number query_number(const Device& device, unsigned property) {
  Number out = 0;
  call_opencl(device.library, "clGetDeviceInfo", device.id, property, sizeof out, &out, nullptr);
  return out;
}

}  // namespace

Outcome<std::vector<Device>> find_devices(const std::string& library_name) {
  // The library is never closed, because drivers leave threads running.
  void* const library = dlopen(library_name.c_str(), RTLD_NOW | RTLD_LOCAL);
  if (library == nullptr || dlsym(library, "clGetPlatformIDs") == nullptr)
    return refuse(errc::compute_no_opencl, library_name, dlerror());  // NOLINT(*-mt-unsafe)
  std::vector<Device> out;
  for (void* platform : query_list<void*, unsigned>(library, "clGetPlatformIDs")) {
    for (void* id :
         query_list<void*, unsigned>(library, "clGetDeviceIDs", platform, cl_device_type_all)) {
      const std::string name = query_text(library, "clGetDeviceInfo", id, cl_device_name);
      Device device{library, id, fmt::format("#{} ({})", out.size(), name)};
      device.is_gpu = (query_number(device, cl_device_type) & cl_device_type_gpu) != 0;
      device.memory_bytes = query_number(device, cl_device_global_mem_size);
      device.buffer_bytes_max = query_number(device, cl_device_max_mem_alloc_size);
      out.push_back(std::move(device));
    }
  }
  return out;
}

void Queue::record(const char* function, int code) {
  if (code == 0) return;
  const bool is_memory = code == cl_mem_object_allocation_failure || code == cl_out_of_host_memory;
  status_ = refuse(is_memory ? errc::compute_memory : errc::compute_device, device_.name,
                   fmt::format("{} returned {}", function, code));
}

template <class... Arguments>
void Queue::call(const char* function, Arguments... arguments) {
  if (status_) record(function, call_opencl(device_.library, function, arguments...));
}

template <class... Arguments>
Handle Queue::create(const char* function, const char* release, Arguments... arguments) {
  if (!status_) return {};
  int code = 0;
  void* const created = call_opencl<void*>(device_.library, function, arguments..., &code);
  record(function, code);
  if (!status_) return {};
  return {created, [library = device_.library, release](void* object) {
            call_opencl(library, release, object);
          }};
}

Queue::Queue(Device device, const char* source) : device_(std::move(device)) {
  context_ =
      create("clCreateContext", "clReleaseContext", nullptr, 1U, &device_.id, nullptr, nullptr);
  queue_ = create("clCreateCommandQueue", "clReleaseCommandQueue", context_.get(), device_.id,
                  std::uint64_t{0});
  program_ =
      create("clCreateProgramWithSource", "clReleaseProgram", context_.get(), 1U, &source, nullptr);
  const std::string options =
      fmt::format("-cl-std=CL1.2 -w -DIS_GPU={:d} -DNVIDIA_MAJOR={}", device_.is_gpu,
                  query_number<unsigned>(device_, cl_device_compute_capability_major_nv));
  call("clBuildProgram", program_.get(), 1U, &device_.id, options.c_str(), nullptr, nullptr);
  if (program_ && !status_) {
    status_.error().detail += ": " + query_text(device_.library, "clGetProgramBuildInfo",
                                                program_.get(), device_.id, cl_program_build_log);
  }
}

Handle Queue::allocate(std::size_t bytes) {
  if (status_ && bytes > device_.buffer_bytes_max) {
    status_ = refuse(errc::compute_memory, device_.name,
                     fmt::format("A buffer of {} bytes is needed, and the device allows {}.", bytes,
                                 device_.buffer_bytes_max));
  }
  return create("clCreateBuffer", "clReleaseMemObject", context_.get(), cl_mem_read_write, bytes,
                nullptr);
}

void Queue::write(const Handle& buffer, std::span<const std::byte> bytes) {
  call("clEnqueueWriteBuffer", queue_.get(), buffer.get(), cl_true, std::size_t{0}, bytes.size(),
       bytes.data(), 0U, nullptr, nullptr);
}

void Queue::read_bytes(const Handle& buffer, std::size_t offset, std::span<std::byte> out) {
  call("clEnqueueReadBuffer", queue_.get(), buffer.get(), cl_true, offset, out.size(), out.data(),
       0U, nullptr, nullptr);
}

void Queue::run(const std::string& name, std::uint64_t items,
                std::initializer_list<std::variant<std::uint64_t, Handle>> arguments) {
  Handle& kernel = kernels_[name];
  if (!kernel) kernel = create("clCreateKernel", "clReleaseKernel", program_.get(), name.c_str());
  unsigned index = 0;
  const auto pass = [&](auto value) {
    call("clSetKernelArg", kernel.get(), index++, sizeof value, &value);
  };
  pass(items);
  for (const auto& argument : arguments) {
    if (const Handle* buffer = std::get_if<Handle>(&argument)) {
      pass(buffer->get());
    } else {
      pass(std::get<std::uint64_t>(argument));
    }
  }
  constexpr std::size_t group = 64;
  const std::size_t total = (items + group - 1) / group * group;
  call("clEnqueueNDRangeKernel", queue_.get(), kernel.get(), 1U, nullptr, &total, &group, 0U,
       nullptr, nullptr);
}

}  // namespace daymark::opencl
