// daymark gate holders: who has an accelerator open right now, and with which permit.
#include "daymark/gate/kernel/holders.h"

#include "gate/subcommands.h"
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/gate/kernel/cgroup_status.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/kernel_gate.h"
#include "daymark/os/bpf/errors.h"

namespace daymark::cli {

namespace {

struct HoldersOptions {
  std::vector<std::string> devices;
  std::vector<std::string> slices;
};

struct GateHere {
  const char* state = "unknown";
  std::optional<kernel::GateSnapshot> view;  ///< none: only root is told
};

Outcome<GateHere> gate_here(const std::vector<std::string>& slices) {
  Outcome<kernel::GateSnapshot> view = kernel::view_gate({.groups = slices});
  if (view) return GateHere{view->is_open_to_all ? "open" : "closed", *std::move(view)};
  const Errc problem = view.error().error.code;
  if (problem == errc::enforce_no_gate) return GateHere{"none", kernel::GateSnapshot{}};
  if (problem == errc::bpf_refused) return GateHere{};
  return std::unexpected(std::move(view).error());
}

/// Those that are named; else what the machine has, and what the gate guards.
Outcome<std::vector<kernel::DeviceNumber>> devices_of(const HoldersOptions& options,
                                                      const GateHere& gate) {
  std::vector<kernel::DeviceNumber> out;
  for (const std::string& named : options.devices) {
    DAYMARK_TRY(out.emplace_back(), kernel::parse_device(named));
  }
  if (!out.empty()) return out;
  out = kernel::accelerator_devices();
  if (gate.view) out.insert(out.end(), gate.view->devices.begin(), gate.view->devices.end());
  return out;
}

struct HolderRow {
  kernel::Holder holder;
  std::vector<std::string> devices;
  std::optional<kernel::CgroupStatus> standing;  ///< none: only root is told
};

HolderRow row_of(kernel::Holder holder, const GateHere& gate) {
  HolderRow out;
  out.devices.reserve(holder.devices.size());
  for (const kernel::DeviceNumber device : holder.devices)
    out.devices.push_back(kernel::to_text(device));
  if (gate.view) out.standing = kernel::standing_of(*gate.view, holder.group);
  out.holder = std::move(holder);
  return out;
}

/// Whether the gate would refuse it now.
bool would_be_refused(const HolderRow& row, const GateHere& gate) {
  const bool is_closed = gate.view && !gate.view->is_open_to_all;
  return is_closed && row.standing && row.standing->is_guarded && !row.standing->permit;
}

std::string permit_word(const std::optional<kernel::CgroupStatus>& standing) {
  if (!standing) return "unknown";
  if (!standing->is_guarded) return "not guarded";
  return standing->permit ? to_words(*standing->permit) : "none";
}

std::string holder_lines(const std::vector<HolderRow>& rows) {
  if (rows.empty()) return "no process has a GPU open";
  constexpr auto line = "{:>8} {:>8}  {:<12} {:<16} {:<16} {}";
  std::string out = fmt::format(line, "process", "user", "permit", "name", "devices", "cgroup");
  for (const HolderRow& row : rows) {
    const kernel::Holder& holder = row.holder;
    out += '\n';
    out += fmt::format(line, holder.process, holder.user, permit_word(row.standing), holder.name,
                       fmt::format("{}", fmt::join(row.devices, " ")), holder.group);
  }
  return out;
}

nlohmann::ordered_json holder_json(const HolderRow& row) {
  const kernel::Holder& holder = row.holder;
  nlohmann::ordered_json out{{"process", holder.process}, {"user", holder.user},
                             {"name", holder.name},       {"group", holder.group},
                             {"devices", row.devices},    {"guarded", nullptr},
                             {"permit_s", nullptr}};
  if (row.standing) out["guarded"] = row.standing->is_guarded;
  if (row.standing && row.standing->permit) out["permit_s"] = row.standing->permit->value / 1000;
  return out;
}

Outcome<Exit> show_holders(const HoldersOptions& options, const Session& session) {
  DAYMARK_TRY(const GateHere gate, gate_here(options.slices));
  DAYMARK_TRY(const std::vector<kernel::DeviceNumber> devices, devices_of(options, gate));
  kernel::Holders holders = kernel::find_holders(devices);
  // What this process was given by whoever started it is theirs.
  std::erase_if(holders.list, [](const kernel::Holder& holder) {
    return holder.process == static_cast<std::uint32_t>(::getpid());
  });
  std::vector<HolderRow> rows;
  rows.reserve(holders.list.size());
  nlohmann::ordered_json list = nlohmann::ordered_json::array();
  bool is_good = true;
  for (kernel::Holder& holder : holders.list) {
    rows.push_back(row_of(std::move(holder), gate));
    list.push_back(holder_json(rows.back()));
    is_good &= !would_be_refused(rows.back(), gate);
  }
  if (holders.unseen != 0) {
    session.log(fmt::format(
        "{} processes of other users could not be inspected. Run as root to include them.",
        holders.unseen));
  }
  session.print({{"gate", gate.state}, {"holders", list}, {"unseen", holders.unseen}},
                holder_lines(rows));
  return exit_of(is_good);
}

}  // namespace

void add_gate_holders(CLI::App& family, Session& session) {
  auto options = std::make_shared<HoldersOptions>();
  CLI::App* command = family.add_subcommand(
      "holders", "List the processes that have a GPU open, and their permits");
  command->add_option("--devices", options->devices,
                      "Devices to look for, such as 195:* or /dev/nvidia0 (default: all GPUs)");
  command->add_option(
      "--slice", options->slices,
      "Query the gate attached to these cgroups (default: any cgroup on this machine)");
  command->footer(
      "Exits with status 1 if the gate is closed and a process has a GPU open without a permit.\n"
      "Example: daymark gate holders");
  session.on_run(*command, [options, &session] { return show_holders(*options, session); });
}

}  // namespace daymark::cli
