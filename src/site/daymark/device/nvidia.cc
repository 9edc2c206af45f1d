#include "daymark/device/nvidia.h"

#include <fmt/format.h>

#include "daymark/device/errors.h"
#include "daymark/device/library_driver_internal.h"
#include "daymark/device/nvml_attestation_internal.h"
#include "daymark/device/nvml_condition_internal.h"
#include "daymark/device/nvml_inventory.h"
#include "daymark/device/nvml_processes_internal.h"
#include "daymark/device/tensor_activity_internal.h"

namespace daymark::device {

namespace {

using internal::NvmlReading;

constexpr internal::LibraryNames nvidia_names{"nvidia", "NVML"};

void read_counters(NvmlReading& reading, usage::Sample& out) {
  constexpr unsigned milliwatts_max = 10'000'000;  // more is a mark for "no value"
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
  std::vector<Chip> chips_;  // destroyed before the library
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
