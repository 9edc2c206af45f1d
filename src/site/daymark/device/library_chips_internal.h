// The driver that AMD and Ascend share. Their libraries show every die or partition as a device of
// its own, and this driver combines the devices of one physical card into one chip.
#pragma once

#include <initializer_list>
#include <memory>

#include "daymark/device/chip_reading_internal.h"
#include "daymark/device/library_driver_internal.h"

namespace daymark::device::internal {

/// One device of a vendor's library: a whole card, a die or a partition. It has no mutable state.
/// Values that the library does not report are absent.
class LibraryDevice {
 public:
  LibraryDevice() = default;
  LibraryDevice(const LibraryDevice&) = delete;
  LibraryDevice& operator=(const LibraryDevice&) = delete;
  LibraryDevice(LibraryDevice&&) = delete;
  LibraryDevice& operator=(LibraryDevice&&) = delete;
  virtual ~LibraryDevice() = default;

  /// The identity of the card, apart from its vendor and parts. Only a card's first device is
  /// asked.
  [[nodiscard]] virtual Identity identify(ChipReading& reading) const = 0;

  /// This device's own identifiers. Existing installations are matched by them, so the way in which
  /// they are derived must not change.
  [[nodiscard]] virtual Part part(ChipReading& reading) const = 0;

  /// See Identity::device_files. It is empty if the library does not say.
  [[nodiscard]] virtual std::string device_file(ChipReading& /*reading*/) const { return {}; }

  [[nodiscard]] virtual usage::Sample sample(ChipReading& reading) const = 0;

  /// Whether the device certainly does no work. It is only asked if the card reports a utilisation
  /// of 0. `own` is the device's latest sample.
  [[nodiscard]] virtual bool is_idle(ChipReading& reading, const usage::Sample& own) const = 0;

  [[nodiscard]] virtual Condition condition(ChipReading& reading) const = 0;

  /// The inventory of the card. Only a card's first device is asked.
  [[nodiscard]] virtual Inventory inventory(ChipReading& reading) const = 0;

  [[nodiscard]] virtual std::optional<std::vector<int>> processes(ChipReading& reading) const = 0;

  /// Has the device sign `nonce`. Only a card's first device is asked.
  [[nodiscard]] virtual std::optional<Attestation> attest(ChipReading& /*reading*/,
                                                          const ByteArray<32>& /*nonce*/) const {
    return std::nullopt;
  }
};

struct LibraryCard {
  std::vector<std::unique_ptr<LibraryDevice>> devices;  ///< Never empty.
  /// Partitions share the card's memory and sensors, whereas each die has its own.
  bool is_partitioned = false;
  /// False if the partition that reports for the card is hidden, as it can be in a container. Calls
  /// for readings may then all fail although the card works.
  bool has_readings = true;
  std::optional<Failure> denied;  ///< If it is set, every call for the card returns it.
};

struct CardLibrary {
  LibraryNames names;
  int denied_code = 0;  ///< The library's error code for missing permissions.
};

/// Loads the library `name`. `last` is as in RuntimeLibrary::open. Errors:
/// errc::device_library_missing, with the loader's message if the file exists but cannot be loaded.
[[nodiscard]] Outcome<RuntimeLibrary> load_card_library(const std::string& name,
                                                        FunctionName last = nullptr);

/// Errors: errc::device_library_old, with the first function that the library `name` lacks.
[[nodiscard]] Outcome<void> require_functions(const RuntimeLibrary& functions,
                                              const std::string& name,
                                              std::initializer_list<FunctionName> needed);

/// Checks the result of a call that starts the library `name`. Errors: errc::device_denied,
/// errc::device_library_refused.
[[nodiscard]] Outcome<void> check_start(const CardLibrary& library, const std::string& name,
                                        std::optional<int> code);

/// `clock` must outlive the driver.
[[nodiscard]] std::unique_ptr<Driver> make_driver(const CardLibrary& library,
                                                  RuntimeLibrary functions,
                                                  std::vector<LibraryCard> cards, Clock& clock);

}  // namespace daymark::device::internal
