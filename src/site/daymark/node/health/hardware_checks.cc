#include <algorithm>
#include <set>

#include <fmt/ranges.h>
#include <sys/stat.h>

#include "daymark/base/text.h"
#include "daymark/device/errors.h"
#include "daymark/node/health/hardware_checks_internal.h"
#include "daymark/node/health/phrases_internal.h"

namespace daymark::health {

namespace {

bool is_for_group_only(const DeviceFile& file) {
  return (file.mode & S_IWGRP) != 0 && (file.mode & S_IWOTH) == 0 && file.group != "root";
}

void check_vendor(const Facts& facts, const DriverFacts& driver, std::vector<Problem>& problems) {
  std::vector<DeviceFile> files = facts.device_files;
  std::erase_if(files, [&](const DeviceFile& file) { return file.vendor != driver.vendor; });
  const bool is_on_bus =
      std::ranges::count(facts.pci_bus, driver.vendor, &device::PciAccelerator::vendor) > 0;
  if (!driver.opened && (is_on_bus || implies_gpus(driver.opened.error()))) {
    const Failure& failure = driver.opened.error();
    problems.push_back({Check::driver, driver.vendor,
                        phrase::library_unusable.format_all(driver.vendor, translate(failure)),
                        driver_fix(failure, files)});
  }
  for (std::size_t i = 0; i < driver.gpus.size(); ++i) {
    if (driver.gpus[i]) continue;
    const Failure& failure = driver.gpus[i].error();
    const Translated name = phrase::vendor_gpu.format_all(driver.vendor, i);
    problems.push_back({Check::driver, in_language(name, Language::english),
                        phrase::gpu_unreadable.format_all(name, translate(failure)),
                        driver_fix(failure, files)});
  }
}

/// Returns null if a library works. Otherwise it prefers the failure of one that is installed.
const Failure* failure_of_all(std::span<const DriverFacts> drivers) {
  const Failure* out = nullptr;
  for (const DriverFacts& driver : drivers) {
    if (driver.opened) return nullptr;
    if (out == nullptr || driver.opened.error().error.code != errc::device_library_missing)
      out = &driver.opened.error();
  }
  return out;
}

void check_drivers(const Facts& facts, std::vector<Problem>& problems) {
  const Failure* const failure = failure_of_all(facts.drivers);
  if (failure != nullptr && failure->error.code == errc::device_released) {
    problems.push_back({Check::driver, {}, translate(*failure), phrase::fix_released});
    return;
  }
  for (const DriverFacts& driver : facts.drivers)
    check_vendor(facts, driver, problems);
  if (problems.empty() && failure != nullptr && facts.has_real_gpus) {
    problems.push_back({Check::driver,
                        {},
                        phrase::driver_broken.format_all(translate(*failure)),
                        driver_fix(*failure, facts.device_files)});
  }
}

void check_missed_gpus(const Facts& facts, std::vector<Problem>& problems) {
  for (const Failure& failure : facts.missed_gpus) {
    problems.push_back({Check::driver, sanitise(failure.subject),
                        phrase::gpu_missed.format_all(translate(failure)),
                        driver_fix(failure, facts.device_files)});
  }
}

void check_unmetered(const Facts& facts, std::vector<Problem>& problems) {
  if (facts.pci_bus.empty() || facts.has_real_gpus || facts.is_released || !facts.settings) return;
  std::set<std::string> kinds;
  for (const device::PciAccelerator& found : facts.pci_bus)
    kinds.insert(found.vendor + " " + found.pci_id);
  const bool is_simulated =
      std::ranges::any_of(facts.settings->chips, &installation::GovernedChip::is_simulated);
  const Phrase text = is_simulated ? phrase::only_simulated : phrase::none_enrolled;
  problems.push_back({Check::gpus,
                      {},
                      text.format_all(sanitise(fmt::to_string(fmt::join(kinds, ", ")))),
                      phrase::fix_detect});
}

}  // namespace

Translated driver_fix(const Failure& failure, std::span<const DeviceFile> files) {
  const Errc code = failure.error.code;
  if (code == errc::device_hanging || code == errc::device_lost) return phrase::fix_hanging;
  if (code == errc::device_unlisted) return phrase::fix_unlisted;
  // The service may be denied a file that this process can open. A library that cannot open one
  // may also report some other error.
  const auto file = std::ranges::find_if(files, [&](const DeviceFile& one) {
    return is_for_group_only(one) && (code == errc::device_denied || !one.is_accessible);
  });
  if (file != files.end() && code != errc::device_library_missing)
    return phrase::fix_group.format_all(file->path, sanitise(file->group));
  return code == errc::device_denied ? phrase::fix_device_access : phrase::fix_driver;
}

std::vector<Problem> diagnose_hardware(const Facts& facts) {
  std::vector<Problem> out;
  check_drivers(facts, out);
  if (out.empty()) check_missed_gpus(facts, out);
  if (out.empty()) check_unmetered(facts, out);
  std::set<std::string> unknown_models;
  for (const catalog::DevicePeak& peak : facts.peaks)
    if (peak.source == catalog::PeakSource::unknown) unknown_models.insert(peak.reported.name);
  for (const std::string& model : unknown_models) {
    out.push_back({Check::gpus, sanitise(model), phrase::peak_unknown.format_all(sanitise(model)),
                   phrase::fix_peak});
  }
  return out;
}

}  // namespace daymark::health
