// The mock of libnvidia-ml.so.1: initialisation, identity and telemetry.
#include <algorithm>
#include <array>
#include <span>
#include <utility>

#include "daymark/device/fake/nvml_machine_internal.h"

namespace daymark::fake {

Machine& nvml_machine() {
  static Machine only("DAYMARK_FAKE_NVML", nvml_codes,
                      "driver 570.86.15\ngpu\nname NVIDIA H20\n"
                      "uuid GPU-11111111-2222-3333-4444-555555555555\nvbios 96.00.88.00.11\n"
                      "pci 00000000:3B:00.0\nwatts 74\nbusy 0\nclock 345\n",
                      Handles::by_uuid);
  return only;
}

namespace {

struct Utilization {
  unsigned gpu;
  unsigned memory;
};

struct Memory {
  unsigned long long total;
  unsigned long long free;
  unsigned long long used;
};

struct MemoryV2 {
  unsigned version;
  unsigned long long total;
  unsigned long long reserved;
  unsigned long long free;
  unsigned long long used;
};

struct OldProcess {
  unsigned pid;
  unsigned long long memory;
};

struct Process {
  unsigned pid;
  unsigned long long memory;
  unsigned instances[2];
};

struct Field {
  unsigned id;
  unsigned scope;
  long long times[2];
  int type;
  int code;
  unsigned long long value;
};

struct GpmMetric {
  unsigned id;
  int code;
  double value;
  const char* names[3];
};

struct GpmMetrics {
  unsigned version;
  unsigned count;
  void** older;
  void** newer;
  GpmMetric first;
};

struct DeviceAttributes {
  unsigned multiprocessors;
  unsigned shared_engines[5];
  unsigned gpu_slices;
  unsigned compute_slices;
  unsigned long long memory_mib;
};

/// The handles of MIG devices. Each stands for a GPU's handle and the key of one of its lines.
class MigHandles {
 public:
  using Device = std::pair<void*, std::string>;

  static MigHandles& all() {
    static MigHandles only;
    return only;
  }

  void* handle_of(const Device& device) {
    const std::scoped_lock lock(mutex_);
    const auto found = std::ranges::find(devices_, device);
    return found == devices_.end() ? &devices_.emplace_back(device) : &*found;
  }

  std::optional<Device> find(const void* handle) {
    const std::scoped_lock lock(mutex_);
    for (const Device& device : devices_)
      if (&device == handle) return device;
    return std::nullopt;
  }

 private:
  std::mutex mutex_;
  std::deque<Device> devices_;
};

template <class Record>
int give_processes(void* handle, unsigned* count, Record* out) {
  const auto [device, key] = MigHandles::all().find(handle).value_or(std::pair(handle, "pids"));
  const bool is_instance = device != handle;
  return nvml_machine().with(device, key, [&](const Chip&, const std::string& line) {
    std::vector<unsigned> pids = numbers_in(line);
    if (is_instance) pids.erase(pids.begin());
    const unsigned room = std::exchange(*count, static_cast<unsigned>(pids.size()));
    if (pids.size() > room) return nvml_codes.too_small;
    std::ranges::transform(pids, out, [](unsigned pid) {
      Record one{};
      one.pid = pid;
      return one;
    });
    return 0;
  });
}

int give_memory(void* device, Memory& out) {
  std::uint64_t used = 0;
  std::uint64_t all = 0;
  const int code = nvml_machine().memory(device, used, all);
  if (code == 0) out = {all, all - used, used};
  return code;
}

/// NVML supports no utilisation query while MIG mode is on.
int give_utilisation(void* device, const char* key, unsigned* percent) {
  return nvml_machine().with(device, key, [&](Chip& chip, const std::string& line) {
    if (chip.line("mig") == "on") return nvml_codes.unsupported;
    *percent = static_cast<unsigned>(std::stod(line));
    return 0;
  });
}

int engine(void* device, const char* key, unsigned* percent, unsigned* period_us) {
  *period_us = 1'000'000;
  return give_utilisation(device, key, percent);
}

/// Boards for data centres have a serial number of 13 digits.
std::optional<std::string> serial_of(Chip& chip) {
  if (const auto stated = chip.line("serial")) return stated == "none" ? std::nullopt : stated;
  const auto uuid = chip.line("uuid");
  if (!uuid || chip.line("name").value_or("").contains("GeForce")) return std::nullopt;
  std::uint64_t hash = 0;
  for (const char letter : *uuid)
    hash = (hash * 1'000'003 + static_cast<unsigned char>(letter)) % 9'999'999'967;
  return std::to_string(1'650'000'000'000 + hash);
}

PciId pci_id_of(Chip& chip) {
  constexpr unsigned nvidia = 0x10de;
  constexpr std::array<std::pair<std::string_view, unsigned>, 7> known{{
      {"NVIDIA A100-SXM4-80GB", 0x20b2},
      {"NVIDIA H100 80GB HBM3", 0x2330},
      {"NVIDIA H100 PCIe", 0x2331},
      {"NVIDIA H20", 0x2329},
      {"NVIDIA H200", 0x2335},
      {"NVIDIA H800", 0x2324},
      {"NVIDIA B200", 0x2901},
  }};
  if (const auto stated = chip.line("pci_id")) return pci_id(*stated);
  for (const auto& [name, device] : known)
    if (chip.line("name") == name) return {nvidia, device};
  return {};
}

}  // namespace

// NOLINTBEGIN(readability-identifier-naming): the names are NVIDIA's
extern "C" {

int nvmlInit_v2() {
  return nvml_machine().start();
}

int nvmlInit() {
  return nvml_machine().start();
}

int nvmlShutdown() {
  return nvml_machine().stop();
}

const char* nvmlErrorString(int code) {
  return code == 0 ? "Success" : "an error of the fake NVML";
}

int nvmlSystemGetDriverVersion(char* out, unsigned size) {
  return copy_text(nvml_machine().line("driver"), out, size) ? 0 : nvml_codes.too_small;
}

int nvmlSystemGetNVMLVersion(char* out, unsigned size) {
  return nvmlSystemGetDriverVersion(out, size);
}

int nvmlDeviceGetCount_v2(unsigned* count) {
  *count = static_cast<unsigned>(nvml_machine().chips());
  return 0;
}

int nvmlDeviceGetCount(unsigned* count) {
  return nvmlDeviceGetCount_v2(count);
}

int nvmlDeviceGetHandleByIndex_v2(unsigned index, void** device) {
  *device = nvml_machine().chip(index);
  if (*device == nullptr) return nvml_codes.invalid;
  const int code = nvml_machine().with_chip(*device, "handle", [](const Chip&) { return 0; });
  return code == nvml_codes.unsupported ? 0 : code;
}

int nvmlDeviceGetHandleByIndex(unsigned index, void** device) {
  return nvmlDeviceGetHandleByIndex_v2(index, device);
}

int nvmlDeviceGetIndex(void* device, unsigned* out) {
  *out = 0;
  while (nvml_machine().chip(*out) != nullptr && nvml_machine().chip(*out) != device)
    ++*out;
  return nvml_machine().with(device, "name", [](const Chip&, const std::string&) { return 0; });
}

int nvmlDeviceGetName(void* device, char* out, unsigned size) {
  return nvml_machine().text(device, "name", out, size);
}

int nvmlDeviceGetUUID(void* device, char* out, unsigned size) {
  return nvml_machine().text(device, "uuid", out, size);
}

int nvmlDeviceGetSerial(void* device, char* out, unsigned size) {
  return nvml_machine().with_chip(device, "serial", [&](Chip& chip) {
    const auto serial = serial_of(chip);
    if (!serial) return nvml_codes.unsupported;
    return copy_text(*serial, out, size) ? 0 : nvml_codes.too_small;
  });
}

int nvmlDeviceGetVbiosVersion(void* device, char* out, unsigned size) {
  return nvml_machine().text(device, "vbios", out, size);
}

int nvmlDeviceGetPciInfo(void* device, NvmlOldPci* out) {
  *out = {};
  return nvml_machine().with(device, "pci", [&](Chip& chip, const std::string& line) {
    const PciPlace place = pci_place(line);
    const PciId id = pci_id_of(chip);
    *out = {{}, place.domain, place.bus, place.device, id.device << 16U | id.vendor, 0};
    // Four digits of the domain fit the old form.
    const std::size_t longer = line.find(':') == 8 ? 4 : 0;
    return copy_text(line.substr(longer), out->bus, sizeof(out->bus)) ? 0 : nvml_codes.too_small;
  });
}

int nvmlDeviceGetPciInfo_v3(void* device, NvmlPci* out) {
  *out = {};
  const int code = nvmlDeviceGetPciInfo(device, &out->old);
  return code != 0 ? code : nvml_machine().text(device, "pci", out->name, sizeof(out->name));
}

int nvmlDeviceGetPowerUsage(void* device, unsigned* out) {
  return nvml_machine().number(device, "watts", 1000, out);
}

int nvmlDeviceGetTotalEnergyConsumption(void* device, unsigned long long* out) {
  return nvml_machine().energy(device, 1000, out);
}

int nvmlDeviceGetUtilizationRates(void* device, Utilization* out) {
  return nvml_machine().with(device, "busy", [&](Chip& chip, const std::string& line) {
    if (chip.line("mig") == "on") return nvml_codes.unsupported;
    out->gpu = static_cast<unsigned>(std::stod(line));
    out->memory = static_cast<unsigned>(std::stod(chip.line("memory_busy").value_or("0")));
    return 0;
  });
}

int nvmlDeviceGetEncoderUtilization(void* device, unsigned* percent, unsigned* period_us) {
  return engine(device, "encoder", percent, period_us);
}

int nvmlDeviceGetDecoderUtilization(void* device, unsigned* percent, unsigned* period_us) {
  return engine(device, "decoder", percent, period_us);
}

int nvmlDeviceGetClockInfo(void* device, int which, unsigned* out) {
  constexpr int memory = 2;
  return nvml_machine().number(device, which == memory ? "memory_clock" : "clock", 1, out);
}

int nvmlDeviceGetTemperature(void* device, int /*sensor*/, unsigned* out) {
  return nvml_machine().number(device, "celsius", 1, out);
}

int nvmlDeviceGetFanSpeed(void* /*device*/, unsigned* /*out*/) {
  return nvml_codes.unsupported;
}

int nvmlDeviceGetPerformanceState(void* /*device*/, int* out) {
  *out = 0;
  return 0;
}

int nvmlDeviceGetMemoryInfo(void* device, Memory* out) {
  return give_memory(device, *out);
}

int nvmlDeviceGetMemoryInfo_v2(void* device, MemoryV2* out) {
  if (out->version != (sizeof(MemoryV2) | 2U << 24U)) return nvml_struct_mismatch;
  Memory memory{};
  const int code = give_memory(device, memory);
  if (code == 0) *out = {out->version, memory.total, 0, memory.free, memory.used};
  return code;
}

int nvmlDeviceGetFieldValues(void* device, int count, Field* fields) {
  constexpr unsigned memory_temperature = 82;
  for (Field& field : std::span(fields, static_cast<std::size_t>(count))) {
    constexpr int is_unsigned_int = 1;
    field.type = is_unsigned_int;
    field.code = field.id == memory_temperature
                     ? nvml_machine().number(device, "memory_celsius", 1, &field.value)
                     : nvml_codes.unsupported;
  }
  return 0;
}

int nvmlDeviceGetComputeRunningProcesses_v3(void* device, unsigned* count, Process* out) {
  return give_processes(device, count, out);
}

int nvmlDeviceGetComputeRunningProcesses_v2(void* device, unsigned* count, Process* out) {
  return give_processes(device, count, out);
}

int nvmlDeviceGetComputeRunningProcesses(void* device, unsigned* count, OldProcess* out) {
  return give_processes(device, count, out);
}

int nvmlDeviceGetGraphicsRunningProcesses(void* device, unsigned* count, OldProcess* /*out*/) {
  *count = 0;
  if (MigHandles::all().find(device)) return 0;
  return nvml_machine().with(device, "pids", [](const Chip&, const std::string&) { return 0; });
}

int nvmlDeviceGetMaxMigDeviceCount(void* device, unsigned* count) {
  return nvml_machine().with_chip(device, "mig", [&](Chip& chip) {
    *count = chip.line("mig") ? 7 : 0;
    return 0;
  });
}

int nvmlDeviceGetMigDeviceHandleByIndex(void* device, unsigned index, void** instance) {
  constexpr int not_found = 6;
  const std::string key = "instance" + std::to_string(index);
  if (!nvml_machine().peek(device, key)) return not_found;
  *instance = MigHandles::all().handle_of({device, key});
  return 0;
}

/// NVML supports it only for MIG devices.
int nvmlDeviceGetAttributes_v2(void* handle, DeviceAttributes* out) {
  const auto device = MigHandles::all().find(handle);
  if (!device) return nvml_codes.unsupported;
  return nvml_machine().with(device->first, device->second, [&](Chip&, const std::string& line) {
    *out = {};
    out->gpu_slices = out->compute_slices = numbers_in(line).at(0);
    return 0;
  });
}

int nvmlGpmQueryDeviceSupport(void* device, unsigned* support) {
  double activity = 0;
  support[1] = nvml_machine().number(device, "tensor", 1, &activity) == 0 ? 1 : 0;
  return 0;
}

int nvmlGpmSampleAlloc(void*** sample) {
  *sample = std::make_unique<void*>().release();
  return 0;
}

int nvmlGpmSampleFree(void** sample) {
  const std::unique_ptr<void*> end(sample);
  return 0;
}

int nvmlGpmSampleGet(void* device, void** sample) {
  *sample = device;
  return 0;
}

int nvmlGpmMetricsGet(GpmMetrics* query) {
  query->first.code = nvml_machine().number(*query->newer, "tensor", 1, &query->first.value);
  return 0;
}
}
// NOLINTEND(readability-identifier-naming)

}  // namespace daymark::fake
