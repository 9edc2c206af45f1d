#include "daymark/audit/driver_interface.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/audit/errors.h"
#include "daymark/audit/root_reader_internal.h"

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

}  // namespace daymark::audit
