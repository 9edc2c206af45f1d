// The driver that AMD and Ascend share. Their libraries show every die or partition as a device of
// its own, and this driver combines the devices of one physical card into one chip.
#pragma once

#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/time.h"
#include "daymark/device/driver.h"
#include "daymark/device/runtime_library.h"

namespace daymark::device::internal {

// The base class of all drivers that call a vendor's library.

struct LibraryNames {
  std::string_view vendor;   ///< The name of the driver.
  std::string_view library;  ///< The library's name in messages.
};

class LibraryDriver : public Driver {
 public:
  [[nodiscard]] std::string_view name() const final { return names_.vendor; }

 protected:
  LibraryDriver(const LibraryNames& names, Clock& clock)
      : names_(names), clock_(clock), start_(clock.tick()) {}

  /// Errors: errc::device_number.
  [[nodiscard]] Outcome<void> check(unsigned chip) const;

  /// Returns an error that names the GPU and the library's error code.
  [[nodiscard]] std::unexpected<Failure> refused(Errc error, unsigned chip, int code) const;

  [[nodiscard]] TickMillis now() { return clock_.tick(); }

  /// Returns a sample of the GPU that has the time `now` and no values.
  [[nodiscard]] usage::Sample begin_sample(unsigned chip, TickMillis now) const;

 private:
  LibraryNames names_;
  Clock& clock_;
  TickMillis start_;
};

// Calls a vendor's library for one card, and remembers whether any call succeeded. amdsmi and DCMI
// have no reliable error code for a card that is gone, so a card counts as lost if all calls fail.

class ChipReading {
 public:
  /// The library must outlive this object.
  explicit ChipReading(const RuntimeLibrary& library) : library_(library) {}

  /// Returns whether the function returned 0. A function that the library lacks counts neither as a
  /// success nor as a failure.
  template <class... Arguments>
  [[nodiscard]] bool ask(FunctionName name, Arguments... arguments) {
    const std::optional<int> code = library_.call(name, arguments...);
    if (code == 0) answered_ = true;
    if (code && code != 0) refused_ = code;
    return code == 0;
  }

  /// Returns the value that the function writes through its last argument, or none if it fails.
  template <class Value, class... Which>
  [[nodiscard]] std::optional<Value> get(FunctionName name, Which... which) {
    Value out{};
    return ask(name, which..., &out) ? std::optional(out) : std::nullopt;
  }

  /// The last error code, if no call has succeeded.
  [[nodiscard]] std::optional<int> lost() const { return answered_ ? std::nullopt : refused_; }

  /// The last error code.
  [[nodiscard]] std::optional<int> refused() const { return refused_; }

 private:
  const RuntimeLibrary& library_;
  std::optional<int> refused_;
  bool answered_ = false;
};

/// Converts a percentage to a fraction. The libraries use larger numbers to mean "no value".
[[nodiscard]] constexpr std::optional<double> share_of(std::optional<unsigned> percent) {
  constexpr unsigned percent_max = 100;
  return percent && *percent <= percent_max ? std::optional(*percent / 100.0) : std::nullopt;
}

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

// Checks the permissions of device files. amdsmi and DCMI do not report missing permissions: DCMI
// gives a general error, and amdsmi carries on with other identifiers.

/// The sorted names in `directory` that consist of `prefix` and a number.
[[nodiscard]] std::vector<std::string> numbered_names(const std::string& directory,
                                                      std::string_view prefix);

/// Succeeds if this process may open at least one of `paths`, or if none of them exists. The files
/// are not opened. Errors: errc::device_denied, whose subject is the first file and whose detail is
/// the command that joins the file's group, if that would help.
[[nodiscard]] Outcome<void> check_device_files(const std::vector<std::string>& paths);

}  // namespace daymark::device::internal
