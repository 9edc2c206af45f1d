#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <optional>
#include <set>
#include <system_error>

#include <fcntl.h>
#include <fmt/format.h>
#include <grp.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include "daymark/device/errors.h"
#include "daymark/device/library_chips_internal.h"
#include "daymark/usage/telemetry/card_sample.h"

namespace daymark::device::internal {

Outcome<void> LibraryDriver::check(unsigned chip) const {
  if (chip < chips()) return {};
  return refuse(errc::device_number, fmt::format("{} GPU {}", names_.vendor, chip));
}

std::unexpected<Failure> LibraryDriver::refused(Errc error, unsigned chip, int code) const {
  return refuse(error, fmt::format("{} GPU {}", names_.vendor, chip),
                fmt::format("{} returned {}", names_.library, code));
}

usage::Sample LibraryDriver::begin_sample(unsigned chip, TickMillis now) const {
  usage::Sample out;
  out.gpu = chip;
  out.at = now - start_;
  return out;
}

namespace {

void sample_card(const LibraryCard& card, ChipReading& reading, usage::Sample& out) {
  std::vector<usage::Sample> samples;
  samples.reserve(card.devices.size());
  for (const auto& device : card.devices)
    usage::add_die(samples.emplace_back(device->sample(reading)), out);
  // A utilisation of 0 makes the upper bound 0. Without a utilisation, the upper bound is the peak.
  for (std::size_t i = 0; i < samples.size() && out.busy == 0.0; ++i)
    if (!card.devices[i]->is_idle(reading, samples[i])) out.busy.reset();
}

std::optional<std::uint64_t> bytes_of_both(std::optional<std::uint64_t> a,
                                           std::optional<std::uint64_t> b) {
  return a && b ? std::optional(*a + *b) : std::nullopt;
}

Condition card_condition(const LibraryCard& card, ChipReading& reading) {
  Condition out = card.devices.front()->condition(reading);
  for (std::size_t i = 1; i < card.devices.size() && !card.is_partitioned; ++i) {
    const Condition die = card.devices[i]->condition(reading);
    out.celsius = std::max(out.celsius, die.celsius);
    out.memory_celsius = std::max(out.memory_celsius, die.memory_celsius);
    out.memory_mhz = std::max(out.memory_mhz, die.memory_mhz);
    out.memory_busy = std::max(out.memory_busy, die.memory_busy);
    out.memory_used = bytes_of_both(out.memory_used, die.memory_used);
    out.memory_free = bytes_of_both(out.memory_free, die.memory_free);
  }
  return out;
}

class CardDriver final : public LibraryDriver {
 public:
  CardDriver(const CardLibrary& library, RuntimeLibrary functions, std::vector<LibraryCard> cards,
             Clock& clock)
      : LibraryDriver(library.names, clock),
        denied_code_(library.denied_code),
        functions_(std::move(functions)),
        cards_(std::move(cards)) {}

  [[nodiscard]] unsigned chips() const override { return static_cast<unsigned>(cards_.size()); }

  /// Fails if the first device does not respond, because another one would give another identity.
  [[nodiscard]] Outcome<Identity> identify(unsigned chip) override {
    DAYMARK_TRY(ChipReading reading, begin_reading(chip));
    const auto& devices = cards_[chip].devices;
    Identity out = devices.front()->identify(reading);
    if (reading.lost()) return failure(errc::device_lost, chip, reading);
    out.vendor = name();
    if (devices.size() > 1) out.parts.push_back({out.serial, out.uuid, out.pci});
    for (std::size_t i = 1; i < devices.size(); ++i)
      out.parts.push_back(devices[i]->part(reading));
    for (const auto& device : devices)
      if (auto file = device->device_file(reading); !file.empty()) out.device_files.push_back(file);
    return out;
  }

  [[nodiscard]] Outcome<usage::Sample> sample(unsigned chip) override {
    DAYMARK_TRY(ChipReading reading, begin_reading(chip));
    usage::Sample out = begin_sample(chip, now());
    sample_card(cards_[chip], reading, out);
    DAYMARK_CHECK(end_reading(chip, reading));
    return out;
  }

  [[nodiscard]] Outcome<Condition> condition(unsigned chip) override {
    DAYMARK_TRY(ChipReading reading, begin_reading(chip));
    const Condition out = card_condition(cards_[chip], reading);
    DAYMARK_CHECK(end_optional_reading(chip, reading));
    return out;
  }

  [[nodiscard]] Outcome<Inventory> inventory(unsigned chip) override {
    DAYMARK_TRY(ChipReading reading, begin_reading(chip));
    Inventory out = cards_[chip].devices.front()->inventory(reading);
    DAYMARK_CHECK(end_optional_reading(chip, reading));
    return out;
  }

  [[nodiscard]] Outcome<std::vector<int>> processes(unsigned chip) override {
    DAYMARK_TRY(ChipReading reading, begin_reading(chip));
    std::set<int> all;
    bool is_known = false;
    for (const auto& device : cards_[chip].devices) {
      const auto found = device->processes(reading);
      if (found) all.insert(found->begin(), found->end());
      is_known = is_known || found.has_value();
    }
    if (!is_known) return failure(errc::device_unsupported, chip, reading);
    return std::vector<int>(all.begin(), all.end());
  }

  [[nodiscard]] Outcome<Attestation> attest(unsigned chip, const ByteArray<32>& nonce) override {
    DAYMARK_TRY(ChipReading reading, begin_reading(chip));
    if (auto out = cards_[chip].devices.front()->attest(reading, nonce)) return *std::move(out);
    if (reading.refused()) return failure(errc::device_unsupported, chip, reading);
    return LibraryDriver::attest(chip, nonce);
  }

 private:
  [[nodiscard]] Outcome<ChipReading> begin_reading(unsigned chip) const {
    DAYMARK_CHECK(check(chip));
    if (const auto& denied = cards_[chip].denied) return std::unexpected(*denied);
    return ChipReading(functions_);
  }

  /// A card may support none of the calls for its condition or inventory. It is lost only if it
  /// gives no sample either.
  [[nodiscard]] Outcome<void> end_optional_reading(unsigned chip, ChipReading& reading) const {
    usage::Sample unused;
    if (reading.lost()) sample_card(cards_[chip], reading, unused);
    return end_reading(chip, reading);
  }

  [[nodiscard]] Outcome<void> end_reading(unsigned chip, const ChipReading& reading) const {
    if (!reading.lost() || !cards_[chip].has_readings) return {};
    return failure(errc::device_lost, chip, reading);
  }

  [[nodiscard]] std::unexpected<Failure> failure(Errc otherwise, unsigned chip,
                                                 const ChipReading& reading) const {
    const int code = reading.refused().value_or(-1);
    return refused(code == denied_code_ ? errc::device_denied : otherwise, chip, code);
  }

  int denied_code_;
  RuntimeLibrary functions_;
  std::vector<LibraryCard> cards_;
};

}  // namespace

Outcome<RuntimeLibrary> load_card_library(const std::string& name, FunctionName last) {
  if (auto functions = RuntimeLibrary::open(name, last)) return *std::move(functions);
  const char* const error = dlerror();  // NOLINT(concurrency-mt-unsafe): glibc keeps one per thread
  const std::string reason = error == nullptr ? "" : error;
  const bool is_absent = reason.starts_with(name + ": cannot open shared object file: No such");
  return refuse(errc::device_library_missing, name, is_absent ? "" : reason);
}

Outcome<void> require_functions(const RuntimeLibrary& functions, const std::string& name,
                                std::initializer_list<FunctionName> needed) {
  for (const FunctionName function : needed)
    if (!functions.has(function)) return refuse(errc::device_library_old, name, function.text());
  return {};
}

Outcome<void> check_start(const CardLibrary& library, const std::string& name,
                          std::optional<int> code) {
  if (code == 0) return {};
  return refuse(code == library.denied_code ? errc::device_denied : errc::device_library_refused,
                name, fmt::format("{} returned {}", library.names.library, code.value_or(-1)));
}

std::unique_ptr<Driver> make_driver(const CardLibrary& library, RuntimeLibrary functions,
                                    std::vector<LibraryCard> cards, Clock& clock) {
  return std::make_unique<CardDriver>(library, std::move(functions), std::move(cards), clock);
}

namespace {

std::string name_of_user(uid_t id) {
  std::array<char, 4096> buffer{};
  passwd entry{};
  passwd* found = nullptr;
  ::getpwuid_r(id, &entry, buffer.data(), buffer.size(), &found);
  return found == nullptr ? std::to_string(id) : found->pw_name;
}

std::string name_of_group(gid_t id) {
  std::vector<char> buffer(1U << 20U);  // The entry lists all members, and a cluster has many.
  group entry{};
  group* found = nullptr;
  ::getgrgid_r(id, &entry, buffer.data(), buffer.size(), &found);
  return found == nullptr ? std::to_string(id) : found->gr_name;
}

/// EPERM comes from a device cgroup, against which no group helps.
std::string denial_detail(const std::string& path, int error) {
  struct stat file{};
  if (error != EACCES || ::stat(path.c_str(), &file) != 0)
    return std::generic_category().message(error);
  constexpr mode_t group_access = S_IRGRP | S_IWGRP;
  if (file.st_gid != 0 && (file.st_mode & group_access) == group_access)
    return fmt::format("usermod -aG {} {}", name_of_group(file.st_gid), name_of_user(::geteuid()));
  return fmt::format("owner {}:{}, mode {:04o}", name_of_user(file.st_uid),
                     name_of_group(file.st_gid), file.st_mode & ALLPERMS);
}

}  // namespace

std::vector<std::string> numbered_names(const std::string& directory, std::string_view prefix) {
  std::vector<std::string> out;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(directory, error), end; !error && entry != end;
       entry.increment(error)) {
    std::string name = entry->path().filename().string();
    const bool matches = name.size() > prefix.size() && name.starts_with(prefix) &&
                         name.find_first_not_of("0123456789", prefix.size()) == std::string::npos;
    if (matches) out.push_back(std::move(name));
  }
  std::ranges::sort(out);
  return out;
}

Outcome<void> check_device_files(const std::vector<std::string>& paths) {
  std::optional<std::pair<std::string, int>> denied;
  for (const std::string& path : paths) {
    if (::faccessat(AT_FDCWD, path.c_str(), R_OK | W_OK, AT_EACCESS) == 0) return {};
    const int error = errno;
    if (!denied && (error == EACCES || error == EPERM)) denied = {path, error};
  }
  if (!denied) return {};
  return refuse(errc::device_denied, denied->first, denial_detail(denied->first, denied->second));
}

}  // namespace daymark::device::internal
