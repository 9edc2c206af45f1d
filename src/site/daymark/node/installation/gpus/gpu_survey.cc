#include "daymark/node/installation/gpus/gpu_survey.h"

#include <algorithm>
#include <array>
#include <cstdlib>

#include <fmt/format.h>

#include "daymark/base/path_exists.h"
#include "daymark/device/errors.h"
#include "daymark/node/installation/phrases_internal.h"

namespace daymark::installation {

namespace {

bool is_set(const char* variable) {
  const char* const value = std::getenv(variable);  // NOLINT(concurrency-mt-unsafe)
  return value != nullptr && *value != '\0';
}

std::string address_and_id(const device::PciAccelerator& device) {
  return fmt::format("{} [{}]", device.address, device.pci_id);
}

bool has_kernel_driver(const device::PciAccelerator& device) {
  return !device.kernel_driver.empty();
}

bool is_passed_through(const device::PciAccelerator& device) {
  return device.kernel_driver == "vfio-pci";
}

/// Returns false if the driver lists no GPU at all.
bool add_cards_of(device::Driver& driver, const std::vector<device::PciAccelerator>& bus,
                  bool is_confined, GpuSurvey& out) {
  std::vector<device::Identity> cards;
  std::vector<std::pair<unsigned, Failure>> failed;
  for (unsigned i = 0; i < driver.chips(); ++i) {
    Outcome<device::Identity> card = driver.identify(i);
    if (card) {
      cards.push_back(*std::move(card));
    } else {
      failed.emplace_back(i, std::move(card).error());
    }
  }
  // A GPU that is listed but fails does not report its address. It is among those with a driver.
  const std::vector<device::PciAccelerator> unlisted = device::unlisted_accelerators(bus, cards);
  const bool is_address_known =
      failed.size() == 1 && std::ranges::count_if(unlisted, has_kernel_driver) == 1;
  for (auto& [index, why] : failed) {
    std::string name = fmt::format("{} GPU {}", driver.name(), index);
    if (is_address_known) name += ", " + std::ranges::find_if(unlisted, has_kernel_driver)->address;
    why.subject = why.subject.starts_with('/') ? name + ", " + why.subject : name;
    out.problems.push_back(std::move(why));
  }
  for (const device::PciAccelerator& device : unlisted) {
    if (!has_kernel_driver(device) || (failed.empty() && !is_confined))
      out.problems.emplace_back(errc::device_unlisted, address_and_id(device));
  }
  out.cards.insert(out.cards.end(), cards.begin(), cards.end());
  return driver.chips() != 0;
}

/// Names the first of a vendor's devices, and says what to install.
Failure unreachable_accelerators(const std::vector<device::PciAccelerator>& devices,
                                 Language language) {
  const device::PciAccelerator& first = devices.front();
  Phrase advice = phrase::install_nvidia;
  if (first.vendor == "amd") advice = phrase::install_amd;
  if (first.vendor == "ascend") advice = phrase::install_ascend;
  if (std::ranges::all_of(devices, is_passed_through)) advice = phrase::passed_through;
  std::string subject = address_and_id(first);
  if (devices.size() > 1) subject = phrase::and_more.format(language, subject, devices.size() - 1);
  return {errc::device_unreachable, subject, advice.format(language)};
}

/// The reasons why vendors list no GPU.
struct SilentVendors {
  std::vector<Failure> on_bus;
  /// A library that fails without such hardware matters only if no other library has GPUs.
  std::vector<Failure> elsewhere;

  void add(const device::Vendor& vendor, std::vector<device::PciAccelerator> bus, Language language,
           bool are_other_gpus_listed) {
    std::erase_if(bus, [&](const auto& device) { return device.vendor != vendor.name; });
    const bool has_failed =
        !vendor.driver && vendor.driver.error().error.code != errc::device_library_missing;
    if (has_failed) {
      (bus.empty() ? elsewhere : on_bus).push_back(vendor.driver.error());
      return;
    }
    if (bus.empty()) return;
    // Beside another vendor's GPUs, these may be display cards.
    if (!vendor.driver || are_other_gpus_listed || std::ranges::all_of(bus, is_passed_through)) {
      on_bus.push_back(unreachable_accelerators(bus, language));
      return;
    }
    for (const device::PciAccelerator& device : bus) {
      if (!is_passed_through(device))
        on_bus.emplace_back(errc::device_unlisted, address_and_id(device));
    }
  }
};

}  // namespace

std::string sysfs_root() {
  const char* const given = std::getenv("DAYMARK_SYSFS");  // NOLINT(concurrency-mt-unsafe)
  return given == nullptr || *given == '\0' ? "/sys" : given;
}

bool runs_confined() {
  return std::ranges::any_of(std::array{"container", "KUBERNETES_SERVICE_HOST",
                                        "APPTAINER_CONTAINER", "SLURM_JOB_ID"},
                             is_set) ||
         path_exists("/.dockerenv") || path_exists("/run/.containerenv");
}

GpuSurvey survey_gpus(const GpuSources& sources) {
  const std::vector<device::PciAccelerator> bus = device::list_pci_accelerators(sources.sysfs);
  GpuSurvey out;
  std::vector<device::Vendor> vendors = sources.open_vendors();
  std::erase_if(vendors, [&](const device::Vendor& vendor) {
    return vendor.driver && add_cards_of(**vendor.driver, bus, sources.is_confined, out);
  });
  SilentVendors silent;
  for (const device::Vendor& vendor : vendors)
    silent.add(vendor, bus, sources.language, !out.cards.empty());
  vendors.clear();
  if (out.cards.empty() && sources.open_exporter) {
    GpuSurvey exported;
    const Outcome<std::unique_ptr<device::Driver>> exporter = sources.open_exporter();
    if (exporter && add_cards_of(**exporter, bus, sources.is_confined, exported)) return exported;
    if (!exporter) out.problems.push_back(exporter.error());
  }
  out.problems.insert(out.problems.end(), silent.on_bus.begin(), silent.on_bus.end());
  if (out.is_empty()) out.problems = std::move(silent.elsewhere);
  // A release of the drivers is reported by every vendor.
  const auto repeated =
      std::ranges::unique(out.problems, {}, [](const Failure& why) { return describe(why); });
  out.problems.erase(repeated.begin(), repeated.end());
  return out;
}

}  // namespace daymark::installation
