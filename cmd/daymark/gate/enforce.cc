// daymark gate enforce: runs the kernel gate, which lets only permitted jobs open GPUs.
#include <algorithm>
#include <functional>

#include "common/home.h"
#include "gate/enforce_dry_run.h"
#include "gate/enforce_show.h"

#include "daymark/agent/last_state.h"
#include "daymark/agent/transport.h"
#include "daymark/base/file.h"
#include "daymark/base/log.h"
#include "daymark/crypto/random.h"
#include "daymark/gate/card_transport.h"
#include "daymark/gate/cluster/local_host.h"
#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/gate/kernel/kernel_gate.h"
#include "daymark/gate/permits/enforcement_loop.h"
#include "daymark/gate/permits/slices.h"
#include "daymark/net/clock_follower.h"
#include "daymark/net/signals.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/opening_report.h"
#include "daymark/os/cgroup.h"

namespace daymark::cli {

namespace {

/// Governors answer within milliseconds, and waiting for one delays all jobs.
constexpr Millis governor_timeout = seconds(2);

struct EnforceOptions {
  std::vector<std::string> slices;
  std::vector<std::string> devices;
  std::string settings;
  std::string notes = node::default_notes_folder;
  bool pin_only = false;
  bool off = false;
  bool show = false;
  bool observe = false;
  bool dry_run = false;
};

/// The installation's file is optional, but a file that the user names must exist.
Outcome<permits::PermitSettings> settings_of(const EnforceOptions& options,
                                             const installation::Directory& home) {
  if (options.settings.empty()) return permits::read_gate_settings(home.gate_settings());
  DAYMARK_TRY(const std::string text, read_text(options.settings));
  return permits::parse_gate_settings(text, options.settings);
}

/// The devices that the user named, or else all GPUs.
Outcome<std::vector<kernel::DeviceNumber>> guarded_devices(const EnforceOptions& options) {
  if (options.devices.empty()) return kernel::accelerator_devices();
  std::vector<kernel::DeviceNumber> out;
  for (const std::string& name : options.devices) {
    DAYMARK_TRY(out.emplace_back(), kernel::parse_device(name));
  }
  return out;
}

/// Returns one connection for each card.
std::vector<permits::GovernorConnection> connections_to(
    const std::vector<gate::LocalGovernor>& chips) {
  const installation::Directory home(home_folder());
  const auto stored = installation::read_settings(home).value_or(installation::Settings{}).chips;
  std::vector<permits::GovernorConnection> out;
  for (const gate::LocalGovernor& chip : chips) {
    const auto entry = std::ranges::find(stored, chip.name, &installation::GovernedChip::name);
    const bool is_extra = entry != stored.end() && !entry->part_of.empty();
    if (is_extra || (!out.empty() && out.back().name == chip.name)) continue;
    std::vector<governor::Transport> others;
    bool observed = gate::observed_last(chip.state_file);
    for (const std::string& name : installation::extra_entries_of(stored, chip.name)) {
      others.push_back(agent::socket_transport(home.socket(name), governor_timeout));
      observed = observed && gate::observed_last(home.state(name));
    }
    out.push_back({chip.name,
                   gate::card_transport(agent::socket_transport(chip.socket, governor_timeout),
                                        std::move(others)),
                   observed, [file = chip.state_file] { return agent::was_absent(file); },
                   entry == stored.end() ? 1 : entry->devices});
  }
  return out;
}

Outcome<kernel::GateSettings> kernel_settings(
    const EnforceOptions& options, const std::vector<permits::GovernorConnection>& chips) {
  kernel::GateSettings out;
  DAYMARK_TRY(out.devices, guarded_devices(options));
  out.starts_open =
      options.observe || std::ranges::all_of(chips, &permits::GovernorConnection::observed_last);
  return out;
}

void log_to_journal(const permits::PermitLogEntry& note) {
  using enum permits::PermitEvent;
  const bool is_worse = note.event == refused || note.event == ended || note.event == frozen ||
                        note.event == killed || note.event == trouble;
  write_log(is_worse ? LogLevel::warning : LogLevel::info, "gate", permits::to_words(note));
}

Outcome<void> attach_gate(kernel::KernelGate& gate) {
  DAYMARK_TRY(const std::size_t attached, gate.hold());
  if (attached > 0) {
    write_log(LogLevel::warning, "gate",
              "the gate was attached to a slice that was new or from which it had been detached");
  }
  return {};
}

Outcome<Exit> pin(const EnforceOptions& options, const Session& session) {
  // At boot the installation may not exist yet, because the service that creates it starts later.
  const auto chips = cluster::local_governors(home_folder());
  DAYMARK_TRY(const kernel::GateSettings how,
              kernel_settings(options, chips ? connections_to(*chips)
                                             : std::vector<permits::GovernorConnection>{}));
  DAYMARK_CHECK(kernel::pin_gate(how));
  session.print({{"pinned", how.pins + "/program"}}, "pinned: " + how.pins + "/program");
  return Exit::success;
}

/// The installation's GPUs. The service changes both lists when a GPU is added or replaced.
struct GpuList {
  std::vector<gate::LocalGovernor> governors;
  std::vector<installation::GovernedChip> entries;

  [[nodiscard]] bool has_same_gpus(const GpuList& other) const {
    constexpr auto name = &gate::LocalGovernor::name;
    return entries == other.entries &&
           std::ranges::equal(governors, other.governors, {}, name, name);
  }
};

Outcome<GpuList> read_gpu_list() {
  const installation::Directory home(home_folder());
  GpuList out;
  DAYMARK_TRY(out.governors, cluster::local_governors(home_folder()));
  // A gate without GPUs would be open.
  if (out.governors.empty()) {
    return refuse(errc::usage_wrong, "gate",
                  "The installation in " + home.root() + " has no GPU yet. Run `daymark doctor`.");
  }
  out.entries = installation::read_settings(home).value_or(installation::Settings{}).chips;
  return out;
}

Outcome<permits::EnforcingOptions> loop_options(const EnforceOptions& options,
                                                const GpuList& gpus) {
  permits::EnforcingOptions out;
  out.folder = installation::Directory(home_folder());
  DAYMARK_TRY(out.settings, settings_of(options, out.folder));
  DAYMARK_TRY(out.slices, permits::find_slices(options.slices));
  out.root = os::cgroup_mount();
  out.places.notes = options.notes;
  DAYMARK_TRY(const std::vector<kernel::DeviceNumber> devices, guarded_devices(options));
  for (const kernel::DeviceNumber device : devices) {
    const bool is_any = device.minor == kernel::any_minor;
    out.guarded.push_back({{device.major, is_any ? 0 : device.minor}, is_any});
  }
  out.gpus = node::GpuMap::of(out.folder, gpus.entries);
  out.observes = options.observe;
  return out;
}

/// Runs until it is stopped, or until the GPUs or their device numbers change.
Outcome<void> enforce_on(const GpuList& gpus, const EnforceOptions& options, Clock& clock,
                         LoopPacer& pacer, const std::stop_token& stop) {
  permits::EnforcingPeers peers;
  peers.on_pass = [&] { pacer.pause({}, stop); };
  peers.chips = connections_to(gpus.governors);
  DAYMARK_TRY(const permits::EnforcingOptions how, loop_options(options, gpus));
  DAYMARK_TRY(kernel::GateSettings setup, kernel_settings(options, peers.chips));
  setup.optional_groups = how.slices;
  DAYMARK_TRY(const std::unique_ptr<kernel::KernelGate> gate, kernel::KernelGate::open(setup));
  // The kernel forgets an opening at a reboot.
  if (const Millis left = node::opening_left(how.folder, clock.now()); left > Millis{0})
    DAYMARK_CHECK(gate->permit({os::cgroup_id(how.root)}, left));
  permits::CgroupJobControl work;
  crypto::SystemRandom random;
  peers.gate = gate.get();
  peers.work = &work;
  peers.clock = &clock;
  peers.random = &random;
  peers.tell = log_to_journal;
  DAYMARK_TRY(const auto counter, cluster::JobCounter::open(home_folder(), "gate", clock));
  if (counter->has_quota_service()) {
    peers.count = std::bind_front(&cluster::JobCounter::count, counter.get());
  }
  peers.attach = [&] { return attach_gate(*gate); };
  peers.hold = [&] {
    counter->repeat();
    return attach_gate(*gate);
  };
  peers.is_opened = [&] { return gate->is_opened(); };
  peers.are_gpus_changed = [&] {
    const Outcome<GpuList> now = read_gpu_list();
    const bool has_new_driver =
        options.devices.empty() && kernel::accelerator_devices() != setup.devices;
    return has_new_driver || (now && !now->has_same_gpus(gpus));
  };
  return permits::run_enforcement_loop(how, std::move(peers), stop);
}

Outcome<Exit> enforce_gate(const EnforceOptions& options, const Session& session) {
  // Block the signals before any thread starts, or that thread would receive them.
  std::stop_source ending;
  const net::StopSignals signals([&] { ending.request_stop(); });
  const std::unique_ptr<Clock> clock = session.clock();
  LoopPacer pacer;
  const net::ClockFollower follower(session.clock_file(), "gate", pacer);
  while (!ending.stop_requested()) {
    DAYMARK_TRY(const GpuList gpus, read_gpu_list());
    DAYMARK_CHECK(enforce_on(gpus, options, *clock, pacer, ending.get_token()));
  }
  return Exit::success;
}

Outcome<Exit> show_dry_run(const EnforceOptions& options, const Session& session) {
  DAYMARK_TRY(const GpuList gpus, read_gpu_list());
  DAYMARK_TRY(const permits::EnforcingOptions how, loop_options(options, gpus));
  DAYMARK_TRY(const permits::DryRun run,
              permits::dry_run(how, connections_to(gpus.governors), *session.clock()));
  return print_dry_run(run, session);
}

Outcome<Exit> run_enforce(const EnforceOptions& options, const Session& session) {
  if (options.show) return show_gate(options.slices, session);
  if (options.dry_run) return show_dry_run(options, session);
  if (options.off) return remove_gate(options.slices, session);
  return options.pin_only ? pin(options, session) : enforce_gate(options, session);
}

}  // namespace

void define_gate_enforce(CLI::App& command, Session& session) {
  auto options = std::make_shared<EnforceOptions>();
  command.add_option("--slice", options->slices,
                     "The cgroups to guard, including their descendants (default: those of "
                     "services, sessions, containers and Kubernetes pods)");
  command.add_option("--devices", options->devices,
                     "Devices to guard, such as 195:* or /dev/nvidia0 (default: all GPUs)");
  command.add_option("--settings", options->settings,
                     "JSON file that sets what happens to jobs without a permit (default: the "
                     "installation's gate.json)");
  add_with_default(command, "--jobs", options->notes,
                   "Directory in which the scheduler's prolog records running jobs")
      ->envname("DAYMARK_JOBS");
  CLI::Option* pin_only = command.add_flag(
      "--pin-only", options->pin_only,
      "Only load and pin the eBPF program, so that systemd can attach it to slices");
  CLI::Option* off = command.add_flag("--off", options->off, "Remove the gate from the kernel");
  CLI::Option* show =
      command.add_flag("--show", options->show,
                       "Show the guarded devices and cgroups, and the jobs that have a permit");
  off->excludes(pin_only);
  show->excludes(pin_only, off);
  command
      .add_flag("--dry-run", options->dry_run,
                "List what the closed gate would refuse or freeze, and change nothing")
      ->excludes(pin_only, off, show);
  command
      .add_flag("--observe", options->observe,
                "Keep the gate open whatever the licences say, and only log what it would refuse")
      ->excludes(off, show);
  command.footer(
      "With --dry-run, exits with status 1 if anything would be refused or frozen.\n"
      "Example: daymark gate enforce --dry-run");
  session.on_run(command, [options, &session] { return run_enforce(*options, session); });
}

}  // namespace daymark::cli
