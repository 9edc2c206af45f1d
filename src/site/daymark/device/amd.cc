#include "daymark/device/amd.h"

#include <algorithm>
#include <array>
#include <cstddef>

#include <fmt/format.h>

#include "daymark/device/amdsmi_chip_internal.h"
#include "daymark/device/errors.h"

namespace daymark::device {

namespace {

using internal::AmdHandle;

/// A list of handles, by a function that writes how many there are.
template <class... Whose>
std::vector<void*> handles(const RuntimeLibrary& functions, FunctionName name, Whose... whose) {
  constexpr unsigned most = 256;
  std::vector<void*> out(most);
  unsigned count = most;
  if (functions.call(name, whose..., &count, out.data()) != 0) count = 0;
  out.resize(std::min(count, most));
  return out;
}

std::vector<AmdHandle> find_gpus(const RuntimeLibrary& functions) {
  constexpr unsigned gpu = 1;  // AMDSMI_PROCESSOR_TYPE_AMD_GPU
  std::vector<AmdHandle> out;
  for (void* const socket : handles(functions, "amdsmi_get_socket_handles")) {
    for (AmdHandle handle : handles(functions, "amdsmi_get_processor_handles", socket)) {
      unsigned type = 0;
      const auto code = functions.call("amdsmi_get_processor_type", handle, &type);
      if (code == 0 && type == gpu) out.push_back(handle);
    }
  }
  return out;
}

/// The library's version begins with a year, like 24 or 26.
unsigned find_year(const RuntimeLibrary& functions) {
  alignas(std::max_align_t) std::array<unsigned, 16> version{};
  return functions.call("amdsmi_get_lib_version", version.data()) == 0 ? version.front() : 0;
}

}  // namespace

Outcome<std::unique_ptr<Driver>> open_amd(const std::string& library, Clock& clock) {
  constexpr std::uint64_t gpus_alone = 2;  // AMDSMI_INIT_AMD_GPUS
  auto functions = RuntimeLibrary::open(library, "amdsmi_shut_down");
  if (!functions) return refuse(errc::device_library_missing, library);
  const int code = functions->call("amdsmi_init", gpus_alone).value_or(-1);
  if (code != 0) {
    return refuse(errc::device_library_refused, library, fmt::format("amdsmi returned {}", code));
  }
  auto chips = internal::amd_chips(find_gpus(*functions), find_year(*functions));
  return internal::make_driver({"amd", "amdsmi"}, *std::move(functions), std::move(chips), clock);
}

}  // namespace daymark::device
