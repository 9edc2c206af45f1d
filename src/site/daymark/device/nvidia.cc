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

struct Utilization {
  unsigned gpu = 0;
  unsigned memory = 0;
};

void read_counters(NvmlReading& reading, usage::Sample& out) {
  constexpr unsigned multiprocessors = 1;          // NVML_CLOCK_SM
  constexpr unsigned milliwatts_max = 10'000'000;  // more is a mark for "no value"
  const auto power = reading.get<unsigned>("nvmlDeviceGetPowerUsage");
  if (power && *power < milliwatts_max) out.watts = *power / 1000.0;
  const auto energy = reading.get<unsigned long long>("nvmlDeviceGetTotalEnergyConsumption");
  if (energy) out.energy_joules = static_cast<double>(*energy) / 1000;
  const auto busy = reading.get<Utilization>("nvmlDeviceGetUtilizationRates");
  if (busy && busy->gpu <= 100) out.busy = busy->gpu / 100.0;
  if (busy && busy->memory <= 100) out.memory_busy = busy->memory / 100.0;
  out.clock_mhz = reading.get<unsigned>("nvmlDeviceGetClockInfo", multiprocessors);
}

class NvidiaDriver final : public internal::LibraryDriver {
 public:
  NvidiaDriver(NvmlLibrary library, Clock& clock)
      : LibraryDriver(nvidia_names, clock), library_(std::move(library)) {
    for (const auto& device : library_.devices()) {
      chips_.push_back({device, nullptr});
      if (!device) continue;
      chips_.back().tensor = std::make_unique<internal::TensorActivity>(library_, *device);
    }
  }

  [[nodiscard]] unsigned chips() const override { return static_cast<unsigned>(chips_.size()); }

  [[nodiscard]] Outcome<Identity> identify(unsigned chip) override {
    DAYMARK_TRY(NvmlReading reading, read(chip));
    NvmlIdentity found = library_.identify(*chips_[chip].device);
    Identity out;
    out.vendor = name();
    out.model = std::move(found.name);
    out.serial = found.serial.empty() ? found.uuid : std::move(found.serial);
    out.pci = std::move(found.pci);
    out.driver = library_.driver_version();
    out.firmware = std::move(found.vbios);
    out.uuid = std::move(found.uuid);
    // Texts are asked for without a look at why there is none.
    (void)reading.get<unsigned>("nvmlDeviceGetIndex");
    return unless_lost(chip, reading, std::move(out));
  }

  [[nodiscard]] Outcome<usage::Sample> sample(unsigned chip) override {
    DAYMARK_TRY(NvmlReading reading, read(chip));
    const TickMillis time = now();
    usage::Sample out = begin_sample(chip, time);
    read_counters(reading, out);
    out.tensor_active = chips_[chip].tensor->read(time);
    return unless_lost(chip, reading, out);
  }

  [[nodiscard]] Outcome<Condition> condition(unsigned chip) override {
    DAYMARK_TRY(NvmlReading reading, read(chip));
    const Condition out = internal::read_condition(reading);
    return unless_lost(chip, reading, out);
  }

  [[nodiscard]] Outcome<Inventory> inventory(unsigned chip) override {
    DAYMARK_CHECK(read(chip));
    return or_refused(chip, read_inventory(library_, *chips_[chip].device));
  }

  [[nodiscard]] Outcome<std::vector<int>> processes(unsigned chip) override {
    DAYMARK_TRY(NvmlReading reading, read(chip));
    return or_refused(chip, internal::read_processes(reading));
  }

  [[nodiscard]] Outcome<Attestation> attest(unsigned chip, const ByteArray<32>& nonce) override {
    DAYMARK_TRY(NvmlReading reading, read(chip));
    return or_refused(chip, internal::read_attestation(reading, nonce));
  }

 private:
  struct Chip {
    std::expected<NvmlDevice, int> device;
    std::unique_ptr<internal::TensorActivity> tensor;  ///< none without a device
  };

  [[nodiscard]] Outcome<NvmlReading> read(unsigned chip) const {
    DAYMARK_CHECK(check(chip));
    const auto& device = chips_[chip].device;
    if (device) return NvmlReading(library_, *device);
    const bool denied = device.error() == nvml_code::no_permission;
    return refused(denied ? errc::device_denied : errc::device_lost, chip, device.error());
  }

  template <class Value>
  [[nodiscard]] Outcome<Value> unless_lost(unsigned chip, const NvmlReading& reading,
                                           Value value) const {
    if (!reading.lost()) return value;
    return refused(errc::device_lost, chip, *reading.lost());
  }

  template <class Value>
  [[nodiscard]] Outcome<Value> or_refused(unsigned chip, std::expected<Value, int> answer) const {
    if (answer) return *std::move(answer);
    const int code = answer.error();
    if (internal::is_lost(code)) return refused(errc::device_lost, chip, code);
    const bool denied = code == nvml_code::no_permission;
    return refused(denied ? errc::device_denied : errc::device_unsupported, chip, code);
  }

  NvmlLibrary library_;
  std::vector<Chip> chips_;  // ends before the library
};

}  // namespace

Outcome<std::unique_ptr<Driver>> open_nvidia(const std::string& library, Clock& clock) {
  auto opened = NvmlLibrary::open(library);
  if (opened) return std::make_unique<NvidiaDriver>(*std::move(opened), clock);
  const int code = opened.error();
  if (code == nvml_code::library_not_found) return refuse(errc::device_library_missing, library);
  return refuse(errc::device_library_refused, library, fmt::format("NVML returned {}", code));
}

}  // namespace daymark::device
