// daymark gate holders: lists the processes that have a GPU open, and their permits.

#include "common/commands.h"
#include "gate/enforce.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/base/text.h"
#include "daymark/base/text_table.h"
#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/gate/kernel/holder_report.h"

namespace daymark::cli {

namespace {

struct HoldersOptions {
  std::vector<std::string> devices;
  std::vector<std::string> slices;
};

std::string permit_text(const std::optional<kernel::CgroupStatus>& status) {
  if (!status) return "unknown";
  if (!status->is_guarded) return "not guarded";
  return status->permit ? to_words(*status->permit) : "none";
}

std::string holders_text(const kernel::HolderReport& report) {
  if (report.holders.empty()) return "no process has a GPU open";
  TextTable table({{Align::right, 8},
                   {Align::right, 8, 1},
                   {Align::left, 12},
                   {Align::left, 16, 1},
                   {Align::left, 16, 1},
                   {.gap = 1}});
  table.add_row({"process", "user", "permit", "name", "devices", "cgroup"});
  for (const auto& [holder, status] : report.holders) {
    table.add_row({std::to_string(holder.process), std::to_string(holder.user), permit_text(status),
                   holder.name, fmt::format("{}", fmt::join(device_texts(holder.devices), " ")),
                   holder.group});
  }
  return std::string(trim_right(table.str()));
}

nlohmann::ordered_json holders_json(const kernel::HolderReport& report) {
  nlohmann::ordered_json list = nlohmann::ordered_json::array();
  for (const auto& [holder, status] : report.holders) {
    nlohmann::ordered_json one{{"process", holder.process},
                               {"user", holder.user},
                               {"name", holder.name},
                               {"group", holder.group},
                               {"devices", device_texts(holder.devices)},
                               {"guarded", nullptr},
                               {"permit_s", nullptr}};
    if (status) one["guarded"] = status->is_guarded;
    if (status && status->permit) one["permit_s"] = status->permit->value / 1000;
    list.push_back(std::move(one));
  }
  return {{"gate", report.gate}, {"holders", list}, {"unseen", report.unseen}};
}

Outcome<Exit> show_holders(const HoldersOptions& options, const Session& session) {
  std::vector<kernel::DeviceNumber> devices;
  for (const std::string& name : options.devices) {
    DAYMARK_TRY(devices.emplace_back(), kernel::parse_device(name));
  }
  DAYMARK_TRY(const kernel::HolderReport report,
              kernel::report_holders(kernel::view_gate({.groups = options.slices}), devices));
  if (report.unseen != 0) {
    session.log(fmt::format(
        "{} processes of other users could not be inspected. Run as root to include them.",
        report.unseen));
  }
  session.print(holders_json(report), holders_text(report));
  return exit_of(!report.has_unpermitted);
}

}  // namespace

void define_gate_holders(CLI::App& command, Session& session) {
  auto options = std::make_shared<HoldersOptions>();
  command.add_option("--devices", options->devices,
                     "Devices to look for, such as 195:* or /dev/nvidia0 (default: all GPUs)");
  command.add_option(
      "--slice", options->slices,
      "Query the gate attached to these cgroups (default: any cgroup on this machine)");
  command.footer(
      "Exits with status 1 if the gate is closed and a process has a GPU open without a permit.\n"
      "Example: daymark gate holders");
  session.on_run(command, [options, &session] { return show_holders(*options, session); });
}

}  // namespace daymark::cli
