#include "daymark/audit/driver_interface.h"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "daymark/audit/errors.h"
#include "daymark/audit/root_reader_internal.h"
#include "daymark/base/json.h"
#include "daymark/base/text_table.h"

namespace daymark::audit {

namespace {

std::optional<std::size_t> release_column(const DriverTable& table, const std::string& release) {
  const auto found = std::ranges::find(table.releases, release);
  if (found == table.releases.end()) return std::nullopt;
  return static_cast<std::size_t>(found - table.releases.begin());
}

DriverCounts count_release(const DriverTable& table, std::size_t column) {
  DriverCounts out;
  for (const std::string_view caller : control_callers)
    out.callers.emplace(caller, 0);
  for (const DriverRow& row : table.rows) {
    const std::string& cell = row.cells[column];
    if (cell.empty()) continue;
    if (row.kind == "call") ++out.calls;
    if (row.kind == "event") ++out.events;
    if (row.kind != "control") continue;
    ++out.controls;
    ++out.callers[cell.substr(0, cell.find(firmware_suffix))];
    if (cell.ends_with(firmware_suffix)) ++out.to_firmware;
  }
  return out;
}

void compare_releases(const DriverTable& table, std::size_t from, std::size_t to,
                      DriverInterface& out) {
  out.since = table.releases[from];
  for (const DriverRow& row : table.rows) {
    if (row.cells[from] == row.cells[to]) continue;
    DriverChange change{row.kind, row.number, row.name, row.cells[from], row.cells[to]};
    if (change.before.empty()) {
      out.added.push_back(std::move(change));
    } else if (change.after.empty()) {
      out.removed.push_back(std::move(change));
    } else {
      out.changed.push_back(std::move(change));
    }
  }
}

}  // namespace

InstalledDriver read_installed_driver(const std::string& root, std::string_view version) {
  // The file says "NVIDIA UNIX Open Kernel Module for x86_64" or "NVIDIA UNIX x86_64 Kernel
  // Module".
  const std::string banner = RootReader(root).text("/proc/driver/nvidia/version");
  InstalledDriver out{sanitise(version)};
  if (banner.contains("Kernel Module")) {
    out.module =
        banner.contains("Open Kernel Module") ? DriverModule::open : DriverModule::proprietary;
  }
  return out;
}

Outcome<DriverInterface> summarise_driver(const DriverTable& table,
                                          const InstalledDriver& installed,
                                          const std::string& since) {
  const std::optional<std::size_t> from = release_column(table, since);
  if (!since.empty() && !from) {
    return refuse(errc::audit_driver_release, since,
                  fmt::format("{}", fmt::join(table.releases, ", ")));
  }
  const std::optional<std::size_t> column = release_column(table, installed.version);
  DriverInterface out;
  out.installed = installed;
  out.releases = table.releases;
  if (installed.version.empty()) {
    out.state = DriverListing::no_driver;
  } else if (installed.module == DriverModule::proprietary) {
    out.state = DriverListing::not_open;
  } else if (!column) {
    out.state = DriverListing::not_listed;
  } else {
    out.state = DriverListing::listed;
    out.counts = count_release(table, *column);
    if (from || *column > 0) compare_releases(table, from ? *from : *column - 1, *column, out);
  }
  return out;
}

// Formats the summary of the driver's controls and firmware messages as JSON and as text.

namespace {

constexpr std::string_view driver_table_note =
    "The table lists what the open source code names, not everything that the closed firmware "
    "accepts. A name alone does not show what an entry does, and is no evidence of a back door.";

nlohmann::ordered_json driver_changes_json(const std::vector<DriverChange>& changes) {
  auto out = nlohmann::ordered_json::array();
  for (const DriverChange& one : changes) {
    out.push_back({{"kind", one.kind},
                   {"number", one.number},
                   {"name", one.name},
                   {"before", one.before},
                   {"after", one.after}});
  }
  return out;
}

std::string driver_change_lines(const DriverInterface& driver, bool lists_changes) {
  if (driver.since.empty()) return "  The table has no earlier release to compare with.\n";
  const std::string counts = fmt::format(
      "  Compared with {}: {} added, {} removed, {} with a changed caller or forwarding",
      driver.since, driver.added.size(), driver.removed.size(), driver.changed.size());
  if (!lists_changes) return fmt::format("{}; --since {} lists them\n", counts, driver.since);
  TextTable table({}, {.indent = 4});
  const auto add = [&](const char* change, const DriverChange& one, const std::string& cell) {
    table.add_row({change, one.kind, one.number,
                   one.kind == "control" ? fmt::format("{} ({})", one.name, cell) : one.name});
  };
  for (const DriverChange& one : driver.added)
    add("added", one, one.after);
  for (const DriverChange& one : driver.removed)
    add("removed", one, one.before);
  for (const DriverChange& one : driver.changed)
    add("changed", one, one.before + " to " + one.after);
  return counts + "\n" + table.str() +
         "  A renamed or renumbered entry counts as added and removed. +fw means forwarded to the "
         "firmware.\n";
}

std::string driver_count_lines(const DriverInterface& driver) {
  const DriverCounts& counts = driver.counts;
  return fmt::format(
      "  The open driver {} has {} controls, and forwards {} of them to the closed firmware.\n"
      "  Allowed callers: any process with the device ({}), administrators ({}), the kernel ({}), "
      "the "
      "driver itself ({})\n"
      "  Firmware messages: {} calls to the firmware, {} events from it\n",
      driver.installed.version, counts.controls, counts.to_firmware, counts.callers.at("any"),
      counts.callers.at("admin"), counts.callers.at("kernel"), counts.callers.at("driver"),
      counts.calls, counts.events);
}

}  // namespace

std::string to_json(const DriverInterface& driver) {
  constexpr std::array states{"listed", "not_listed", "not_open", "no_driver"};
  constexpr std::array modules{"unknown", "open", "proprietary"};
  nlohmann::ordered_json out{{"state", states.at(std::to_underlying(driver.state))},
                             {"version", nullptr},
                             {"module", modules.at(std::to_underlying(driver.installed.module))},
                             {"releases", driver.releases},
                             {"counts", nullptr},
                             {"changes", nullptr},
                             {"note", driver_table_note}};
  if (!driver.installed.version.empty()) out["version"] = driver.installed.version;
  if (driver.state == DriverListing::listed) {
    out["counts"] = {{"controls", driver.counts.controls},
                     {"to_firmware", driver.counts.to_firmware},
                     {"calls", driver.counts.calls},
                     {"events", driver.counts.events},
                     {"callers", driver.counts.callers}};
  }
  if (!driver.since.empty()) {
    out["changes"] = {{"since", driver.since},
                      {"added", driver_changes_json(driver.added)},
                      {"removed", driver_changes_json(driver.removed)},
                      {"changed", driver_changes_json(driver.changed)}};
  }
  return print_json(out, 2);
}

std::string to_text(const DriverInterface& driver, bool lists_changes) {
  std::string out = "Driver controls and firmware messages\n";
  switch (driver.state) {
    case DriverListing::no_driver: return out + "  No NVIDIA driver version was found.\n";
    case DriverListing::not_open:
      return out + fmt::format(
                       "  Not shown: this host runs the proprietary kernel module {}, and the "
                       "table describes only NVIDIA's open driver.\n",
                       driver.installed.version);
    case DriverListing::not_listed:
      return out + fmt::format(
                       "  Not shown: version {} is not in the table, which has {}. Pass a table "
                       "that has it with --driver-table.\n",
                       driver.installed.version, fmt::join(driver.releases, ", "));
    case DriverListing::listed: break;
  }
  if (driver.installed.module == DriverModule::unknown) {
    out +=
        "  This host does not report whether its driver is the open one. The following applies "
        "only if it is.\n";
  }
  return fmt::format("{}{}{}  {}\n", out, driver_count_lines(driver),
                     driver_change_lines(driver, lists_changes), driver_table_note);
}

}  // namespace daymark::audit
