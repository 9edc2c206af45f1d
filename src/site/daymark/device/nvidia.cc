#include "daymark/device/nvidia.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstring>
#include <expected>
#include <memory>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/units.h"
#include "daymark/device/driver.h"
#include "daymark/device/errors.h"
#include "daymark/device/library_chips_internal.h"
#include "daymark/device/nvml_inventory.h"
#include "daymark/device/nvml_library.h"
#include "daymark/device/nvml_reading_internal.h"
#include "daymark/device/nvml_types_internal.h"

namespace daymark::device::internal {

namespace {

/// Measures the activity of a GPU's tensor pipes with NVML's performance monitoring (Hopper and
/// newer). The library must outlive it. Not thread-safe.
class TensorActivity {
 public:
  TensorActivity(const NvmlLibrary& library, NvmlDevice device);
  ~TensorActivity();
  TensorActivity(const TensorActivity&) = delete;
  TensorActivity& operator=(const TensorActivity&) = delete;
  TensorActivity(TensorActivity&&) = delete;
  TensorActivity& operator=(TensorActivity&&) = delete;

  /// Returns the active fraction of the time since the last call. Returns nothing at the first
  /// call, if the GPU does not support it, or after less than 100 ms, which is too short to
  /// measure.
  [[nodiscard]] std::optional<double> read(TickMillis now);

 private:
  [[nodiscard]] bool take_sample(void* into) const;

  const NvmlLibrary& library_;
  NvmlDevice device_;
  std::array<void*, 2> samples_{};  ///< The older one comes first.
  std::optional<TickMillis> taken_;
  bool offered_ = false;
};

TensorActivity::TensorActivity(const NvmlLibrary& library, NvmlDevice device)
    : library_(library), device_(device) {
  nvml::GpmSupport support{nvml::gpm_support_version, 0};
  const int code = library.call("nvmlGpmQueryDeviceSupport", device, static_cast<void*>(&support));
  offered_ = code == nvml_code::success && support.is_supported != 0;
  for (void*& sample : samples_)
    offered_ = offered_ && library.call("nvmlGpmSampleAlloc", &sample) == nvml_code::success;
}

TensorActivity::~TensorActivity() {
  for (void* const sample : samples_) {
    if (sample != nullptr) (void)library_.call("nvmlGpmSampleFree", sample);
  }
}

bool TensorActivity::take_sample(void* into) const {
  return library_.call("nvmlGpmSampleGet", device_, into) == nvml_code::success;
}

std::optional<double> TensorActivity::read(TickMillis now) {
  constexpr Millis shortest{100};
  if (!offered_ || (taken_ && now - *taken_ <= shortest)) return std::nullopt;
  if (!take_sample(samples_[1])) return std::nullopt;
  const bool is_first = !std::exchange(taken_, now);
  std::swap(samples_[0], samples_[1]);
  if (is_first) return std::nullopt;
  // After the swap, the newer sample comes first.
  nvml::GpmMetrics query{nvml::gpm_metrics_version, 1, samples_[1], samples_[0], {}};
  query.metrics[0].id = nvml::gpm_any_tensor;
  const int code = library_.call("nvmlGpmMetricsGet", static_cast<void*>(&query));
  const nvml::GpmMetric& answer = query.metrics[0];
  const bool is_share = answer.value >= 0 && answer.value <= 100;
  if (code != nvml_code::success || answer.code != nvml_code::success || !is_share) {
    return std::nullopt;
  }
  return answer.value / 100;
}

constexpr unsigned percent_max = 100;

/// The positions in `field_ids`.
enum FieldPlace : std::size_t { memory_celsius, replays, rows_corrected, rows_lost, row_failure };

constexpr std::array field_ids{nvml::field_memory_temperature, nvml::field_pcie_replays,
                               nvml::field_rows_corrected, nvml::field_rows_uncorrected,
                               nvml::field_row_failure};

std::optional<std::uint64_t> field_count(const nvml::FieldValue& field) {
  if (field.code != nvml_code::success) return std::nullopt;
  if (field.type == nvml::type_unsigned_int) return static_cast<unsigned>(field.bits);
  if (field.type == nvml::type_unsigned_long || field.type == nvml::type_unsigned_long_long)
    return field.bits;
  return std::nullopt;
}

void read_fields(NvmlReading& reading, Condition& out) {
  std::array<nvml::FieldValue, field_ids.size()> fields;
  for (std::size_t i = 0; i < fields.size(); ++i)
    fields[i].id = field_ids[i];
  const int count = static_cast<int>(fields.size());
  if (reading.call("nvmlDeviceGetFieldValues", count, fields.data()) != nvml_code::success) return;
  // A board without this sensor answers 0.
  const auto degrees = field_count(fields[memory_celsius]);
  if (degrees && *degrees > 0) out.memory_celsius = static_cast<double>(*degrees);
  out.pcie_replays = field_count(fields[replays]);
  out.rows_remapped_corrected = field_count(fields[rows_corrected]);
  out.rows_remapped_uncorrected = field_count(fields[rows_lost]);
  if (const auto failed = field_count(fields[row_failure])) out.row_remap_failed = *failed != 0;
}

void read_memory(NvmlReading& reading, Condition& out) {
  if (const auto newer =
          reading.get_versioned<nvml::MemoryV2>("nvmlDeviceGetMemoryInfo_v2", {nvml::memory_v2})) {
    out.memory_used = newer->used;
    out.memory_free = newer->free;
  } else if (const auto older = reading.get<nvml::Memory>("nvmlDeviceGetMemoryInfo")) {
    out.memory_used = older->used;
    out.memory_free = older->free;
  }
}

/// Returns the fraction of the time in which a video encoder or decoder was active.
std::optional<double> engine_busy(NvmlReading& reading, FunctionName engine) {
  unsigned percent = 0;
  unsigned period_us = 0;
  const int code = reading.call(engine, &percent, &period_us);
  if (code != nvml_code::success || percent > percent_max) return std::nullopt;
  return percent / 100.0;
}

/// Reads the GPU's health metrics. Values that it does not report are absent. Check reading.lost()
/// afterwards.
Condition read_condition(NvmlReading& reading) {
  Condition out;
  out.celsius = reading.get<unsigned>("nvmlDeviceGetTemperature", nvml::sensor_gpu);
  out.memory_mhz = reading.get<unsigned>("nvmlDeviceGetClockInfo", nvml::clock_memory);
  const auto busy = reading.get<nvml::Utilization>("nvmlDeviceGetUtilizationRates");
  if (busy && busy->memory <= percent_max) out.memory_busy = busy->memory / 100.0;
  out.encoder_busy = engine_busy(reading, "nvmlDeviceGetEncoderUtilization");
  out.decoder_busy = engine_busy(reading, "nvmlDeviceGetDecoderUtilization");
  read_memory(reading, out);
  read_fields(reading, out);
  return out;
}

/// The largest process ID in Linux. Drivers 535.43 to 535.86 write longer records than they
/// declare, so the value at an ID's offset may be garbage, which is usually larger than this.
constexpr unsigned pid_max = 1U << 22U;
/// The bytes reserved for each record, which is enough for every driver.
constexpr std::size_t room = 32;

/// A function that lists processes, and the size of its records, which begin with the process ID.
struct ProcessList {
  FunctionName name;
  std::size_t record;
};

/// The versions of one function, newest first. An older driver lacks the newer ones.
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

/// Processes may start between two calls, so the buffer grows until all of them fit.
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

/// Returns the host's IDs of the compute, graphics and MPS processes, sorted and without
/// duplicates. The error is NVML's code if no list could be read.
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

/// Leaves out an instance whose size or processes NVML does not report.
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

/// Reads the GPU's signed report and its certificates. The error is NVML's code, which is
/// not_supported outside confidential mode.
std::expected<Attestation, int> read_attestation(NvmlReading& reading, const ByteArray<32>& nonce) {
  const auto signed_report = std::make_unique<nvml::AttestationReport>();
  signed_report->nonce = nonce;
  int code = reading.call("nvmlDeviceGetConfComputeGpuAttestationReport", signed_report.get());
  if (code != nvml_code::success) return std::unexpected(code);
  const auto chains = std::make_unique<nvml::CertificateChains>();
  code = reading.call("nvmlDeviceGetConfComputeGpuCertificate", chains.get());
  if (code != nvml_code::success) return std::unexpected(code);
  const auto& report = signed_report->report;
  const auto& chain = chains->attestation;
  Attestation out;
  out.kind = "nvidia-spdm";
  out.report.assign(report.data(),
                    report.data() + std::min<std::size_t>(signed_report->size, report.size()));
  out.chain.assign(chain.data(), std::min<std::size_t>(chains->attestation_size, chain.size()));
  out.chain.resize(std::min(out.chain.find('\0'), out.chain.size()));
  return out;
}

}  // namespace

}  // namespace daymark::device::internal

namespace daymark::device {

namespace {

using internal::NvmlReading;

constexpr internal::LibraryNames nvidia_names{"nvidia", "NVML"};

void read_counters(NvmlReading& reading, usage::Sample& out) {
  constexpr unsigned milliwatts_max = 10'000'000;  // Larger values mean "no value".
  const auto power = reading.get<unsigned>("nvmlDeviceGetPowerUsage");
  if (power && *power < milliwatts_max) out.watts = *power / 1000.0;
  const auto energy = reading.get<unsigned long long>("nvmlDeviceGetTotalEnergyConsumption");
  if (energy) out.energy_joules = static_cast<double>(*energy) / 1000;
  const auto busy = reading.get<internal::nvml::Utilization>("nvmlDeviceGetUtilizationRates");
  if (busy && busy->gpu <= 100) out.busy = busy->gpu / 100.0;
  if (busy && busy->memory <= 100) out.memory_busy = busy->memory / 100.0;
  out.clock_mhz = reading.get<unsigned>("nvmlDeviceGetClockInfo", internal::nvml::clock_sm);
}

/// The state of each GPU is separate, so calls for different GPUs need no lock.
class NvidiaDriver final : public internal::LibraryDriver {
 public:
  NvidiaDriver(NvmlLibrary library, unsigned count, Clock& clock)
      : LibraryDriver(nvidia_names, clock), library_(std::move(library)), chips_(count) {}

  [[nodiscard]] unsigned chips() const override { return static_cast<unsigned>(chips_.size()); }

  [[nodiscard]] Outcome<Identity> identify(unsigned chip) override {
    DAYMARK_TRY(NvmlReading reading, read(chip));
    NvmlIdentity found = library_.identify(*chips_[chip].device);
    Identity out;
    out.vendor = name();
    out.model = std::move(found.name);
    out.serial = found.serial.empty() ? found.uuid : std::move(found.serial);
    out.pci = std::move(found.pci);
    out.pci_id = std::move(found.pci_id);
    out.driver = library_.driver_version();
    out.firmware = std::move(found.vbios);
    out.uuid = std::move(found.uuid);
    // The calls above discard their error codes, so this one checks that the GPU is there.
    (void)reading.get<unsigned>("nvmlDeviceGetIndex");
    return if_available(chip, reading, std::move(out));
  }

  [[nodiscard]] Outcome<usage::Sample> sample(unsigned chip) override {
    DAYMARK_TRY(NvmlReading reading, read(chip));
    const TickMillis time = now();
    usage::Sample out = begin_sample(chip, time);
    read_counters(reading, out);
    if (reading.mig_mode().value_or(false)) {
      // NVML defines activity only for each MIG instance. A zero for the whole GPU would be taken
      // as idle, whereas an absent value is counted at the peak rate.
      out.busy = out.memory_busy = std::nullopt;
      chips_[chip].tensor.reset();
    } else if (!reading.lost() && !reading.denied()) {
      auto& tensor = chips_[chip].tensor;
      if (!tensor)
        tensor = std::make_unique<internal::TensorActivity>(library_, *chips_[chip].device);
      out.tensor_active = tensor->read(time);
    }
    return if_available(chip, reading, out);
  }

  [[nodiscard]] Outcome<Condition> condition(unsigned chip) override {
    DAYMARK_TRY(NvmlReading reading, read(chip));
    const Condition out = internal::read_condition(reading);
    return if_available(chip, reading, out);
  }

  [[nodiscard]] Outcome<Inventory> inventory(unsigned chip) override {
    DAYMARK_CHECK(read(chip));
    return or_refused(chip, read_inventory(library_, *chips_[chip].device));
  }

  [[nodiscard]] Outcome<std::vector<int>> processes(unsigned chip) override {
    DAYMARK_TRY(NvmlReading reading, read(chip));
    return or_refused(chip, internal::read_processes(reading));
  }

  [[nodiscard]] Outcome<std::vector<MigInstance>> mig_instances(unsigned chip) override {
    DAYMARK_TRY(NvmlReading reading, read(chip));
    const std::vector<MigInstance> out = internal::read_mig_instances(library_, reading);
    return if_available(chip, reading, out);
  }

  [[nodiscard]] Outcome<Attestation> attest(unsigned chip, const ByteArray<32>& nonce) override {
    DAYMARK_TRY(NvmlReading reading, read(chip));
    return or_refused(chip, internal::read_attestation(reading, nonce));
  }

 private:
  struct Chip {
    std::optional<NvmlDevice> device;
    std::unique_ptr<internal::TensorActivity> tensor;
  };

  /// Attaches to the GPU at its first use, so that a bad GPU cannot block the others.
  [[nodiscard]] Outcome<NvmlReading> read(unsigned chip) {
    DAYMARK_CHECK(check(chip));
    if (!chips_[chip].device) {
      const auto device = library_.device(chip);
      if (!device) {
        const int code = device.error();
        return refused(internal::is_denied(code) ? errc::device_denied : errc::device_lost, chip,
                       code);
      }
      chips_[chip].device = *device;
    }
    return NvmlReading(library_, *chips_[chip].device);
  }

  template <class Value>
  [[nodiscard]] Outcome<Value> if_available(unsigned chip, const NvmlReading& reading,
                                            Value value) const {
    if (const auto code = reading.lost()) return refused(errc::device_lost, chip, *code);
    if (const auto code = reading.denied()) return refused(errc::device_denied, chip, *code);
    return value;
  }

  template <class Value>
  [[nodiscard]] Outcome<Value> or_refused(unsigned chip, std::expected<Value, int> answer) const {
    if (answer) return *std::move(answer);
    const int code = answer.error();
    if (internal::is_lost(code)) return refused(errc::device_lost, chip, code);
    const bool denied = internal::is_denied(code);
    return refused(denied ? errc::device_denied : errc::device_unsupported, chip, code);
  }

  NvmlLibrary library_;
  std::vector<Chip> chips_;  // It is destroyed before the library.
};

}  // namespace

Outcome<std::unique_ptr<Driver>> open_nvidia(const std::string& library, Clock& clock) {
  auto opened = NvmlLibrary::open(library);
  const auto count = opened ? opened->device_count() : std::unexpected(opened.error());
  if (count) return std::make_unique<NvidiaDriver>(*std::move(opened), *count, clock);
  const int code = count.error();
  if (code == nvml_code::library_not_found) return refuse(errc::device_library_missing, library);
  if (code == nvml_code::function_not_found) {
    return refuse(errc::device_library_old, library,
                  opened ? "nvmlDeviceGetCount_v2" : "nvmlInit_v2");
  }
  return refuse(errc::device_library_refused, library, explain_nvml_code(code));
}

}  // namespace daymark::device
