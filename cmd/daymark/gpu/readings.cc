// daymark gpu readings: the accelerators of this machine, as their drivers describe them.
#include <future>
#include <map>

#include "common/chip_peak.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/json.h"
#include "daymark/base/text.h"
#include "daymark/device/errors.h"
#include "daymark/device/inventory_json_internal.h"
#include "daymark/device/isolation/isolated_driver.h"

namespace daymark::cli {

namespace {

using Json = nlohmann::ordered_json;

/// The driver's current data for a GPU. A query that fails leaves the default value.
struct ShownChip {
  device::Identity identity;
  catalog::DevicePeak peak;
  device::Inventory inventory;
  usage::Sample sample;
  device::Condition condition;
  std::optional<std::vector<int>> processes;
  std::optional<Failure> problem;  ///< Why the GPU gave no sample, although it was identified.
};

Outcome<ShownChip> query_driver(device::Driver& driver, unsigned chip, const GpuPeaks& peaks) {
  ShownChip out;
  DAYMARK_TRY(out.identity, driver.identify(chip));
  out.peak = peaks.of(out.identity);
  out.inventory = driver.inventory(chip).value_or(device::Inventory{});
  out.condition = driver.condition(chip).value_or(device::Condition{});
  if (auto processes = driver.processes(chip)) out.processes = *std::move(processes);
  // This comes last, so that it also reports an earlier call that still hangs.
  const Outcome<usage::Sample> sample = driver.sample(chip);
  if (!sample) out.problem = sample.error();
  out.sample = sample.value_or(usage::Sample{});
  return out;
}

Json problem_json(const Failure& failure, Language language) {
  Json out = error_json(failure.error.code, language);
  out["subject"] = failure.subject;
  out["detail"] = failure.detail;
  return out;
}

Json shown_json(const ShownChip& chip, Language language) {
  const device::Identity& identity = chip.identity;
  Json out{{"model", identity.model},
           {"serial", identity.serial},
           {"uuid", identity.uuid},
           {"pci", identity.pci},
           {"driver", identity.driver}};
  out.update(device::internal::to_json(chip.inventory));
  out["protection"] = device::internal::to_json(chip.inventory.protection);
  out["watts"] = value_or_null(chip.sample.watts);
  out["energy_joules"] = value_or_null(chip.sample.energy_joules);
  out["busy"] = value_or_null(chip.sample.busy);
  out["clock_mhz"] = value_or_null(chip.sample.clock_mhz);
  out["memory_mhz"] = value_or_null(chip.condition.memory_mhz);
  out["celsius"] = value_or_null(chip.condition.celsius);
  out["memory_used"] = value_or_null(chip.condition.memory_used);
  out["processes"] = value_or_null(chip.processes);
  out["pci_id"] = identity.pci_id;
  out["peak"] = peak_json(chip.peak, language);
  out["parts"] = Json::array();
  for (const device::Part& part : identity.parts)
    out["parts"].push_back({{"serial", part.serial}, {"uuid", part.uuid}, {"pci", part.pci}});
  if (chip.problem) out["problem"] = problem_json(*chip.problem, language);
  return out;
}

/// Joins the values that are present into one line.
class DetailLine {
 public:
  void add(std::string_view before, const std::string& value) {
    if (!value.empty()) items_.push_back(fmt::format("{}{}", before, sanitise(value)));
  }

  template <class Number>
  void add(const std::optional<Number>& value, std::string_view unit) {
    if (value) items_.push_back(fmt::format("{:.6g} {}", static_cast<double>(*value), unit));
  }

  void add(std::string_view what, std::optional<bool> is_on) {
    if (is_on) items_.push_back(fmt::format("{} {}", what, *is_on ? "on" : "off"));
  }

  [[nodiscard]] std::string line() const {
    return items_.empty() ? "" : fmt::format("      {}\n", fmt::join(items_, ", "));
  }

 private:
  std::vector<std::string> items_;
};

std::string peak_text(const catalog::DevicePeak& peak) {
  if (peak.source == catalog::PeakSource::unknown) return "unknown";
  return fmt::format("{}{} TFLOP/s{}", peak.is_upper_bound ? "at most " : "", peak.tera_ops,
                     peak.source == catalog::PeakSource::supplied ? " (from the operator)" : "");
}

std::string model_line(const ShownChip& chip) {
  DetailLine out;
  out.add("model ", chip.peak.model.empty() ? "unknown" : chip.peak.model);
  out.add("PCI ID ", chip.identity.pci_id);
  out.add("peak ", peak_text(chip.peak));
  if (const std::size_t parts = chip.identity.parts.size(); parts > 1)
    out.add("", fmt::format("{} dies or partitions", parts));
  return out.line();
}

std::string board_line(const std::string& driver, const device::Inventory& inventory) {
  DetailLine out;
  out.add("driver ", driver);
  out.add("board ", inventory.board_serial);
  out.add("part ", inventory.board_part);
  for (const device::Firmware& one : inventory.firmware)
    out.add(sanitise(one.part) + " ", one.version);
  return out.line();
}

std::string link_line(const device::Inventory& inventory) {
  std::map<std::string, unsigned> ends;
  for (const device::Link& link : inventory.links)
    ++ends[fmt::format("{} to a {}", link.kind, link.peer.empty() ? "GPU" : link.peer)];
  DetailLine out;
  for (const auto& [end, count] : ends)
    out.add(fmt::format("{} x ", count), end);
  if (inventory.domain) {
    const std::optional<std::uint32_t>& clique = inventory.domain->clique;
    out.add("domain ", inventory.domain->cluster + (clique ? fmt::format("/{}", *clique) : ""));
  }
  if (inventory.place) out.add("chassis ", inventory.place->chassis);
  return out.line();
}

std::string load_line(const ShownChip& chip) {
  DetailLine out;
  out.add(chip.sample.watts, "W");
  out.add(chip.sample.clock_mhz, "MHz");
  if (chip.sample.busy) out.add(std::optional(*chip.sample.busy * 100), "% busy");
  out.add(chip.condition.celsius, "°C");
  if (chip.processes) {
    out.add("processes ",
            chip.processes->empty() ? "none" : fmt::format("{}", fmt::join(*chip.processes, " ")));
  }
  return out.line();
}

std::string protection_line(const device::Inventory& inventory) {
  DetailLine out;
  out.add("confidential computing", inventory.protection.confidential);
  out.add("protected PCIe", inventory.protection.protected_pcie);
  out.add("MIG", inventory.partitioned);
  return out.line();
}

std::string shown_text(const ShownChip& chip, Language language) {
  const device::Identity& identity = chip.identity;
  return fmt::format("{}  serial {}  at {}\n", sanitise(identity.model), sanitise(identity.serial),
                     identity.pci.empty() ? "no PCI address" : sanitise(identity.pci)) +
         model_line(chip) + board_line(identity.driver, chip.inventory) +
         link_line(chip.inventory) + load_line(chip) + protection_line(chip.inventory) +
         (chip.problem ? fmt::format("      {}\n", describe(*chip.problem, language)) : "");
}

/// The report as JSON and as text.
struct HostReport {
  Json vendors = Json::array();
  std::string text = "GPUs on this machine. All values are self-reported by the host (L1).\n";
  std::vector<catalog::DevicePeak> peaks;
};

/// Queries all GPUs at once, so that several that hang cost only one deadline.
void add_chips(device::Driver& driver, const GpuPeaks& peaks, Language language, HostReport& out) {
  std::vector<std::future<Outcome<ShownChip>>> answers;
  answers.reserve(driver.chips());
  for (unsigned i = 0; i < driver.chips(); ++i) {
    answers.push_back(
        std::async(std::launch::async, query_driver, std::ref(driver), i, std::cref(peaks)));
  }
  Json& chips = out.vendors.back()["chips"];
  for (std::size_t i = 0; i < answers.size(); ++i) {
    const Outcome<ShownChip> chip = answers[i].get();
    out.text +=
        fmt::format("  {:>2}  {}", i,
                    chip ? shown_text(*chip, language) : describe(chip.error(), language) + "\n");
    chips.push_back(chip ? shown_json(*chip, language)
                         : Json{{"problem", problem_json(chip.error(), language)}});
    if (chip) out.peaks.push_back(chip->peak);
  }
}

Outcome<Exit> show_host(const std::string& chosen_directory, const Session& session) {
  const std::unique_ptr<Clock> clock = session.clock();
  const Language language = session.language();
  const installation::Directory directory(home_folder(chosen_directory));
  DAYMARK_TRY(const GpuPeaks peaks, GpuPeaks::load(directory));
  HostReport out;
  for (const device::Vendor& vendor :
       device::open_isolated_vendors(*clock, {.directory = directory.root()})) {
    out.vendors.push_back(
        {{"vendor", vendor.name}, {"problem", nullptr}, {"chips", Json::array()}});
    if (vendor.driver) {
      const unsigned count = (*vendor.driver)->chips();
      out.text += fmt::format("{}: {} GPU{}\n", vendor.name, count, count == 1 ? "" : "s");
      add_chips(**vendor.driver, peaks, language, out);
    } else {
      out.text += fmt::format("{}: {}\n", vendor.name, describe(vendor.driver.error(), language));
      out.vendors.back()["problem"] = problem_json(vendor.driver.error(), language);
    }
  }
  session.print({{"level", "L1"}, {"verified", false}, {"vendors", std::move(out.vendors)}},
                out.text + peaks.notices(out.peaks, language));
  return Exit::success;
}

}  // namespace

void define_gpu_readings(CLI::App& command, Session& session) {
  auto directory = std::make_shared<std::string>();
  add_installation_option(command, *directory);
  command.footer("Example: daymark gpu readings --json");
  session.on_run(command, [directory, &session] { return show_host(*directory, session); });
}

}  // namespace daymark::cli
