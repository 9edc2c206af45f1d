// daymark host show: the accelerators of this machine, as their drivers describe them.
#include <map>

#include "host/subcommands.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/device/errors.h"
#include "daymark/device/inventory_json_internal.h"
#include "daymark/device/vendors.h"

namespace daymark::cli {

namespace {

using Json = nlohmann::ordered_json;

/// The driver's current data for a GPU. A query that fails leaves the default value.
struct ShownChip {
  device::Identity identity;
  device::Inventory inventory;
  usage::Sample sample;
  device::Condition condition;
  std::optional<std::vector<int>> processes;
};

Outcome<ShownChip> query_driver(device::Driver& driver, unsigned chip) {
  ShownChip out;
  DAYMARK_TRY(out.identity, driver.identify(chip));
  out.inventory = driver.inventory(chip).value_or(device::Inventory{});
  out.sample = driver.sample(chip).value_or(usage::Sample{});
  out.condition = driver.condition(chip).value_or(device::Condition{});
  if (auto processes = driver.processes(chip)) out.processes = *std::move(processes);
  return out;
}

template <class Value>
Json shown_or_null(const std::optional<Value>& value) {
  return value ? Json(*value) : Json(nullptr);
}

Json shown_json(const ShownChip& chip) {
  const device::Identity& identity = chip.identity;
  Json out{{"model", identity.model},
           {"serial", identity.serial},
           {"uuid", identity.uuid},
           {"pci", identity.pci},
           {"driver", identity.driver}};
  out.update(device::internal::to_json(chip.inventory));
  out["protection"] = device::internal::to_json(chip.inventory.protection);
  out["watts"] = shown_or_null(chip.sample.watts);
  out["energy_joules"] = shown_or_null(chip.sample.energy_joules);
  out["busy"] = shown_or_null(chip.sample.busy);
  out["clock_mhz"] = shown_or_null(chip.sample.clock_mhz);
  out["memory_mhz"] = shown_or_null(chip.condition.memory_mhz);
  out["celsius"] = shown_or_null(chip.condition.celsius);
  out["memory_used"] = shown_or_null(chip.condition.memory_used);
  out["processes"] = shown_or_null(chip.processes);
  return out;
}

/// Joins the values that are present into one line.
class DetailLine {
 public:
  void add(std::string_view before, const std::string& value) {
    if (!value.empty()) items_.push_back(fmt::format("{}{}", before, value));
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

std::string board_line(const std::string& driver, const device::Inventory& inventory) {
  DetailLine out;
  out.add("driver ", driver);
  out.add("board ", inventory.board_serial);
  out.add("part ", inventory.board_part);
  for (const device::Firmware& one : inventory.firmware)
    out.add(one.part + " ", one.version);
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

std::string shown_text(const ShownChip& chip) {
  const device::Identity& identity = chip.identity;
  return fmt::format("{}  serial {}  at {}\n", identity.model, identity.serial,
                     identity.pci.empty() ? "no PCI address" : identity.pci) +
         board_line(identity.driver, chip.inventory) + link_line(chip.inventory) + load_line(chip) +
         protection_line(chip.inventory);
}

/// The report as JSON and as text.
struct HostReport {
  Json vendors = Json::array();
  std::string text = "GPUs on this machine. All values are self-reported by the host (L1).\n";
};

Json problem_json(const Failure& failure, const Session& session) {
  Json out = error_json(failure.error.code, session.language());
  out["subject"] = failure.subject;
  out["detail"] = failure.detail;
  return out;
}

void add_chips(device::Driver& driver, const Session& session, HostReport& out) {
  Json& chips = out.vendors.back()["chips"];
  for (unsigned i = 0; i < driver.chips(); ++i) {
    const Outcome<ShownChip> chip = query_driver(driver, i);
    out.text +=
        fmt::format("  {:>2}  {}", i,
                    chip ? shown_text(*chip) : describe(chip.error(), session.language()) + "\n");
    chips.push_back(chip ? shown_json(*chip)
                         : Json{{"problem", problem_json(chip.error(), session)}});
  }
}

Outcome<Exit> show_host(const Session& session) {
  const std::unique_ptr<Clock> clock = session.clock();
  HostReport out;
  for (const device::Vendor& vendor : device::open_vendors(*clock)) {
    out.vendors.push_back(
        {{"vendor", vendor.name}, {"problem", nullptr}, {"chips", Json::array()}});
    if (vendor.driver) {
      const unsigned count = (*vendor.driver)->chips();
      out.text += fmt::format("{}: {} GPU{}\n", vendor.name, count, count == 1 ? "" : "s");
      add_chips(**vendor.driver, session, out);
    } else {
      out.text +=
          fmt::format("{}: {}\n", vendor.name, describe(vendor.driver.error(), session.language()));
      out.vendors.back()["problem"] = problem_json(vendor.driver.error(), session);
    }
  }
  session.print({{"level", "L1"}, {"verified", false}, {"vendors", std::move(out.vendors)}},
                out.text);
  return Exit::success;
}

}  // namespace

void add_host_show(CLI::App& family, Session& session) {
  CLI::App* command = family.add_subcommand(
      "show", "Show each GPU's identity, links and load, as reported by its driver");
  command->footer("Example: daymark host show --json");
  session.on_run(*command, [&session] { return show_host(session); });
}

}  // namespace daymark::cli
