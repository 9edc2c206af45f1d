// daymark gate enforce: runs the kernel gate, which lets only permitted jobs open GPUs.
#include "gate/enforce.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <functional>
#include <string>
#include <vector>

#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/agent/last_state.h"
#include "daymark/agent/transport.h"
#include "daymark/base/file.h"
#include "daymark/base/log.h"
#include "daymark/base/text.h"
#include "daymark/crypto/random.h"
#include "daymark/gate/card_transport.h"
#include "daymark/gate/cluster/local_host.h"
#include "daymark/gate/kernel/accelerator_devices.h"
#include "daymark/gate/kernel/errors.h"
#include "daymark/gate/kernel/kernel_gate.h"
#include "daymark/gate/permits/dry_run.h"
#include "daymark/gate/permits/emergency_opening.h"
#include "daymark/gate/permits/enforcement_loop.h"
#include "daymark/gate/permits/errors.h"
#include "daymark/gate/permits/slices.h"
#include "daymark/gate/permits/state_directory.h"
#include "daymark/net/clock_follower.h"
#include "daymark/net/signals.h"
#include "daymark/node/health/gate_facts.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/node/opening_report.h"
#include "daymark/os/cgroup.h"
#include "daymark/tlog/errors.h"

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
  // A reboot clears the kernel's record of `gate open`, so restore it from the saved one.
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

using nlohmann::ordered_json;
using permits::JobRecord;

/// A path such as "/system.slice/ssh.service", or the ID if the cgroup has been removed.
std::string path_of(kernel::GroupId group) {
  const Outcome<std::string> folder = os::cgroup_directory(group.value);
  if (!folder) return std::to_string(group.value);
  return folder->substr(os::cgroup_mount().size());
}

/// The permit's expiry, rounded down to a second.
std::string end_of(const JobRecord& job) {
  return to_rfc3339({job.until.value - job.until.value % 1000});
}

std::string_view state_of(const JobRecord& job, UnixMillis now) {
  if (job.stage == gate::StopStage::frozen) return "frozen";
  if (job.until > now) return "permitted";
  return job.until.value == 0 ? "refused" : "ended";
}

ordered_json job_json(const JobRecord& job, UnixMillis now, const Session& session) {
  ordered_json out{{"job", job.name}, {"state", state_of(job, now)}, {"chips", job.chips}};
  if (job.until.value != 0) out["until"] = end_of(job);
  if (job.reason != Errc{}) out["reason"] = error_json(job.reason, session.language());
  return out;
}

std::string job_text(const JobRecord& job, UnixMillis now, const Session& session) {
  std::string out = fmt::format("  {}: {}", job.name, state_of(job, now));
  const std::string pod = permits::pod_of_job(job.name, permits::RequestSources{}.pods);
  if (!job.chips.empty()) out += fmt::format(" on {}", fmt::join(job.chips, ", "));
  if (job.until > now) out += fmt::format(" until {}", end_of(job));
  if (job.reason != Errc{}) out += fmt::format(": {}", sentence(job.reason, session.language()));
  if (!pod.empty()) out += fmt::format(" (pod {})", sanitise(pod));
  return out + "\n";
}

struct GateFacts {
  kernel::GateSnapshot gate;
  permits::GateState state;
  UnixMillis now;
};

ordered_json facts_json(const GateFacts& facts, const Session& session) {
  ordered_json permits = ordered_json::array();
  for (const kernel::Permit& permit : facts.gate.permits) {
    permits.push_back({{"group", path_of(permit.group)},
                       {"left_s", static_cast<double>(permit.left.value) / 1000},
                       {"excluded", device_texts(permit.excluded)}});
  }
  ordered_json jobs = ordered_json::array();
  for (const JobRecord& job : facts.state.jobs)
    jobs.push_back(job_json(job, facts.now, session));
  return {{"gate", facts.gate.is_open_to_all || facts.gate.opening > Millis{0} ? "open" : "closed"},
          {"opening_left_s", static_cast<double>(facts.gate.opening.value) / 1000},
          {"groups", facts.gate.groups},
          {"devices", device_texts(facts.gate.devices)},
          {"permits", permits},
          {"jobs", jobs}};
}

std::string facts_text(const GateFacts& facts, const Session& session) {
  std::string out = facts.gate.is_open_to_all ? "open to all: the gate only observes\n"
                                              : "closed: only jobs with a permit can open GPUs\n";
  if (facts.gate.opening > Millis{0})
    out = fmt::format("opened by root for another {}\n", to_words(facts.gate.opening));
  out += fmt::format("devices: {}\n", fmt::join(device_texts(facts.gate.devices), ", "));
  const std::vector<std::string>& groups = facts.gate.groups;
  out += fmt::format("cgroups: {}\n",
                     groups.empty() ? "none yet" : fmt::format("{}", fmt::join(groups, ", ")));
  if (!facts.gate.permits.empty()) out += "permits:\n";
  for (const kernel::Permit& permit : facts.gate.permits) {
    const std::string path = path_of(permit.group);
    if (!path.starts_with('/')) continue;
    out += fmt::format("  {}: {} left{}{}\n", path, to_words(permit.left),
                       permit.excluded.empty() ? "" : ", not for ",
                       fmt::join(device_texts(permit.excluded), ", "));
  }
  if (!facts.state.jobs.empty()) out += "jobs:\n";
  for (const JobRecord& job : facts.state.jobs)
    out += job_text(job, facts.now, session);
  out.pop_back();
  return out;
}

/// Returns Exit::negative if no gate is loaded. Without `slices`, all cgroups are searched.
Outcome<Exit> show_gate(const std::vector<std::string>& slices, const Session& session) {
  Outcome<kernel::GateSnapshot> gate = kernel::view_gate({.groups = slices});
  if (!gate && gate.error().error.code == errc::enforce_no_gate) {
    session.print({{"gate", "none"}},
                  std::string(sentence(errc::enforce_no_gate, session.language())));
    return Exit::negative;
  }
  if (!gate) return std::unexpected(gate.error());
  const GateFacts facts{*std::move(gate),
                        permits::read_gate_state(installation::Directory(home_folder()))
                            .value_or(permits::GateState{}),
                        session.clock()->now()};
  if (health::read_gate_facts(installation::Directory(home_folder())).is_abandoned) {
    session.log("Warning: `gate enforce` is not running, so the list of jobs is out of date.");
  }
  session.print(facts_json(facts, session), facts_text(facts, session));
  return Exit::success;
}

/// Also thaws the jobs that the gate froze. Errors: errc::permits_running if `gate enforce` is
/// running; errc::bpf_refused, errc::enforce_group.
Outcome<Exit> remove_gate(const std::vector<std::string>& slices, const Session& session) {
  const installation::Directory folder(home_folder());
  std::error_code none;
  std::optional<tlog::FolderLock> lock;
  if (std::filesystem::exists(folder.gate(), none)) {
    Outcome<tlog::FolderLock> taken = tlog::FolderLock::take(folder.gate());
    if (!taken) return refuse(errc::permits_running, folder.gate());
    lock = *std::move(taken);
  }
  DAYMARK_TRY(const std::vector<std::string> groups, kernel::remove_gate({.groups = slices}));
  thaw_jobs(groups, folder);
  // Otherwise `status` would keep reporting the gate or its opening.
  (void)permits::record_opening_end(folder, session.clock()->now());
  {
    const permits::AsOwner owner(folder.root());
    std::filesystem::remove(folder.gate() + "/state.json", none);
  }
  session.print({{"gate", "none"}, {"taken_off", groups}},
                groups.empty() ? "the gate is off; it was not attached to any cgroup"
                               : fmt::format("the gate is off; it was removed from {}",
                                             fmt::join(groups, ", ")));
  return Exit::success;
}

using permits::Prediction;
using permits::Verdict;

ordered_json prediction_json(const Prediction& one, const Session& session) {
  ordered_json processes = ordered_json::array();
  for (const kernel::Holder& holder : one.holders) {
    processes.push_back(
        {{"process", holder.process}, {"user", holder.user}, {"name", holder.name}});
  }
  ordered_json out{{"verdict", name_of(one.verdict)},
                   {"workload", sanitise(one.workload)},
                   {"gpus", one.gpus},
                   {"processes", processes},
                   {"logged_programs", one.logged}};
  for (const permits::GpuFile& file : one.other_gpus)
    out["other_gpus"].push_back({{"file", file.path}, {"gpu", file.gpu}});
  if (!one.pod.empty()) out["pod"] = sanitise(one.pod);
  if (one.reason) out["reason"] = error_json(one.reason->error.code, session.language());
  return out;
}

std::string prediction_text(const Prediction& one, const Session& session) {
  std::string out = fmt::format("{:<10}{}", name_of(one.verdict),
                                sanitise(one.pod.empty() ? one.workload : "pod " + one.pod));
  if (!one.gpus.empty()) out += fmt::format(" on {}", fmt::join(one.gpus, ", "));
  out += "\n";
  const auto add_detail = [&](const std::string& text) {
    out += fmt::format("{:<12}{}\n", "", sanitise(text));
  };
  if (one.reason) add_detail(describe(*one.reason, session.language()));
  for (const kernel::Holder& holder : one.holders)
    add_detail(fmt::format("{} (process {}) has a GPU open", holder.name, holder.process));
  for (const permits::GpuFile& file : one.other_gpus) {
    add_detail(fmt::format("it has {} ({}) open, which is not one of its GPUs", file.path,
                           file.gpu.empty() ? "an unknown GPU" : file.gpu));
  }
  for (const std::string& program : one.logged)
    add_detail(program + " used a GPU without a permit in the last seven days");
  return out;
}

/// Prints what the closed gate would do. Returns Exit::negative if it would stop anything.
Outcome<Exit> show_dry_run(const EnforceOptions& options, const Session& session) {
  DAYMARK_TRY(const GpuList gpus, read_gpu_list());
  DAYMARK_TRY(const permits::EnforcingOptions how, loop_options(options, gpus));
  DAYMARK_TRY(const permits::DryRun run,
              permits::dry_run(how, connections_to(gpus.governors), *session.clock()));
  ordered_json list = ordered_json::array();
  std::string text;
  for (const Prediction& one : run.predictions) {
    list.push_back(prediction_json(one, session));
    text += prediction_text(one, session);
  }
  for (const std::string& warning : run.warnings)
    text += "warning: " + sanitise(warning) + "\n";
  const auto frozen = std::ranges::count(run.predictions, Verdict::frozen, &Prediction::verdict);
  const auto refused = std::ranges::count(run.predictions, Verdict::refused, &Prediction::verdict);
  const auto confined = std::ranges::count_if(
      run.predictions, [](const Prediction& one) { return !one.other_gpus.empty(); });
  const bool is_harmless = frozen + refused + confined == 0;
  if (is_harmless) {
    text += "Nothing would be refused or frozen.";
  } else {
    text += fmt::format("{} would be frozen and {} would be refused.", frozen, refused);
  }
  if (confined > 0)
    text += fmt::format(" {} would be permitted, but could not open other GPUs again.", confined);
  if (refused > 0) {
    text += R"( To allow a service or a pod, add its name to "always" in gate.json, as in )"
            R"("exporter.service" or "monitoring/exporter-*".)";
  }
  session.print({{"frozen", frozen},
                 {"refused", refused},
                 {"confined", confined},
                 {"workloads", list},
                 {"warnings", run.warnings}},
                text);
  return exit_of(is_harmless);
}

Outcome<Exit> run_enforce(const EnforceOptions& options, const Session& session) {
  if (options.show) return show_gate(options.slices, session);
  if (options.dry_run) return show_dry_run(options, session);
  if (options.off) return remove_gate(options.slices, session);
  return options.pin_only ? pin(options, session) : enforce_gate(options, session);
}

}  // namespace

std::string calling_user() {
  const char* const name = std::getenv("SUDO_USER");  // NOLINT(concurrency-mt-unsafe)
  return name == nullptr || *name == '\0' ? "root" : name;
}

std::vector<std::string> device_texts(const std::vector<kernel::DeviceNumber>& devices) {
  std::vector<std::string> out;
  out.reserve(devices.size());
  for (const kernel::DeviceNumber device : devices)
    out.push_back(kernel::to_text(device));
  return out;
}

void thaw_jobs(const std::vector<std::string>& slices, const installation::Directory& folder) {
  const auto state = permits::read_gate_state(folder);
  if (!state) return;
  const auto settings = permits::read_gate_settings(folder.gate_settings());
  permits::JobCgroupScanner groups(os::cgroup_mount(), slices,
                                   settings.value_or(permits::PermitSettings{}));
  permits::CgroupJobControl work;
  permits::thaw_frozen_jobs(*state, groups.look(), work);
}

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
