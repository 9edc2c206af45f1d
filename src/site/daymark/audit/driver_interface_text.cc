// Formats the summary of the driver's controls and firmware messages as JSON and as text.
#include <utility>

#include <fmt/format.h>

#include "daymark/audit/driver_interface.h"
#include "daymark/base/json.h"
#include "daymark/base/text_table.h"

namespace daymark::audit {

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
