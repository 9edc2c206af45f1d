#include <algorithm>
#include <array>
#include <cstddef>
#include <cstring>
#include <span>

#include "daymark/device/nvml_processes_internal.h"

namespace daymark::device::internal {

namespace {

/// Linux has no process with a number above it. Drivers 535.43 to 535.86 write records longer than
/// they declare, and what then stands in a number's place is mostly none.
constexpr unsigned pid_max = 1U << 22U;
/// Room a record, whatever the driver writes.
constexpr std::size_t room = 32;

/// A list of processes and the length of its records, which begin with the process's number.
struct ProcessList {
  FunctionName name;
  std::size_t record;
};

/// The newest function first: a driver has those up to its own age.
using Ages = std::array<ProcessList, 3>;

constexpr std::array<Ages, 3> lists{
    Ages{ProcessList{"nvmlDeviceGetComputeRunningProcesses_v3", nvml::process_v2_size},
         ProcessList{"nvmlDeviceGetComputeRunningProcesses_v2", nvml::process_v2_size},
         ProcessList{"nvmlDeviceGetComputeRunningProcesses", nvml::process_v1_size}},
    Ages{ProcessList{"nvmlDeviceGetGraphicsRunningProcesses_v3", nvml::process_v2_size},
         ProcessList{"nvmlDeviceGetGraphicsRunningProcesses_v2", nvml::process_v2_size},
         ProcessList{"nvmlDeviceGetGraphicsRunningProcesses", nvml::process_v1_size}},
    Ages{ProcessList{"nvmlDeviceGetMPSComputeRunningProcesses_v3", nvml::process_v2_size},
         ProcessList{"nvmlDeviceGetMPSComputeRunningProcesses_v2", nvml::process_v2_size},
         ProcessList{"nvmlDeviceGetMPSComputeRunningProcesses", nvml::process_v1_size}}};

void add_numbers(std::span<const std::byte> records, std::size_t record, std::vector<int>& out) {
  for (std::size_t at = 0; at + record <= records.size(); at += record) {
    unsigned pid = 0;
    std::memcpy(&pid, &records[at], sizeof(pid));
    if (pid > 0 && pid <= pid_max) out.push_back(static_cast<int>(pid));
  }
}

/// Processes start between two calls: room is made until all fit.
int read_list(NvmlReading& reading, const ProcessList& list, std::vector<int>& out) {
  constexpr unsigned most = 1U << 16U;
  std::vector<std::byte> records;
  for (unsigned places = 32; places <= most;) {
    records.resize(places * room);
    unsigned count = places;
    const int code = reading.call(list.name, &count, static_cast<void*>(records.data()));
    if (code == nvml_code::success) {
      const std::size_t length = std::min(count, places) * list.record;
      add_numbers(std::span(records).first(length), list.record, out);
    }
    if (code != nvml_code::insufficient_size) return code;
    places = std::max(places, std::min(count, most)) * 2;
  }
  return nvml_code::insufficient_size;
}

int read_newest(NvmlReading& reading, const Ages& ages, std::vector<int>& out) {
  int code = nvml_code::function_not_found;
  for (const ProcessList& list : ages) {
    code = read_list(reading, list, out);
    if (code != nvml_code::function_not_found) break;
  }
  return code;
}

}  // namespace

std::expected<std::vector<int>, int> read_processes(NvmlReading& reading) {
  std::vector<int> out;
  bool answered = false;
  int refused = nvml_code::success;
  for (const Ages& ages : lists) {
    const int code = read_newest(reading, ages, out);
    answered = answered || code == nvml_code::success;
    if (refused == nvml_code::success) refused = code;
  }
  if (!answered) return std::unexpected(refused);
  std::ranges::sort(out);
  const auto repeated = std::ranges::unique(out);
  out.erase(repeated.begin(), repeated.end());
  return out;
}

std::vector<MigInstance> read_mig_instances(const NvmlLibrary& library, NvmlReading& reading) {
  constexpr unsigned instances_max = 64;
  std::vector<MigInstance> out;
  if (!reading.mig_mode().value_or(false)) return out;
  const unsigned count = reading.get<unsigned>("nvmlDeviceGetMaxMigDeviceCount").value_or(0);
  for (unsigned index = 0; index < std::min(count, instances_max); ++index) {
    const auto device = reading.get<NvmlDevice>("nvmlDeviceGetMigDeviceHandleByIndex", index);
    if (!device) continue;
    NvmlReading instance(library, *device);
    const auto attributes = instance.get<nvml::MigAttributes>("nvmlDeviceGetAttributes_v2");
    auto processes = read_processes(instance);
    if (attributes && processes)
      out.push_back({index, attributes->compute_slices, *std::move(processes)});
  }
  return out;
}

}  // namespace daymark::device::internal
