// daymark gate run: runs a program, optionally with a signed model, while its GPUs permit it.
#include <algorithm>
#include <atomic>
#include <filesystem>
#include <fstream>

#include "common/arguments.h"
#include "common/commands.h"
#include "common/governor_access.h"
#include "common/home.h"
#include "common/options.h"
#include "common/phrases.h"
#include "evidence/model_trust.h"
#include "gate/job.h"
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "daymark/agent/transport.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/json.h"
#include "daymark/crypto/random.h"
#include "daymark/device/errors.h"
#include "daymark/device/isolation/isolated_driver.h"
#include "daymark/gate/errors.h"
#include "daymark/gate/gate.h"
#include "daymark/gate/gpu_selection.h"
#include "daymark/gate/job_gpus.h"
#include "daymark/gate/job_label.h"
#include "daymark/gate/levels.h"
#include "daymark/gate/mapped_watch.h"
#include "daymark/gate/permits/permit_manager.h"
#include "daymark/gate/read_only_view.h"
#include "daymark/gate/served_model.h"
#include "daymark/net/errors.h"
#include "daymark/net/signals.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/gpus/gpu_list.h"
#include "daymark/node/installation/settings.h"
#include "daymark/os/process.h"

namespace daymark::cli {

namespace {

struct GateModelOptions {
  std::string folder;
  std::string bundle;
  ModelTrustOptions trust;
  ModelHashOptions hashing;
  bool is_quiet = false;  ///< Suppresses warnings.
};

struct HeldModel {
  std::unique_ptr<gate::ServedModel> model;
  bool is_read_only = false;  ///< For this process and its children.
};

struct RunOptions {
  gate::GateOptions gate;
  std::vector<std::string> programs;
  GovernorAccess governor;
  gate::JobDescription job;
  std::uint32_t gpus = 0;  ///< It is 0 until it is given or chosen.
  bool has_job_size = false;
  bool is_rank = false;  ///< The program chooses its GPU by its local rank, so none is hidden.
  std::string log_file;
  std::string cache;
  std::optional<std::string> drain;
  bool pass_status = false;
  std::string mapped;  ///< "note", "refuse", or empty.
  GateModelOptions model;
};

void add_gate_model(CLI::App& command, GateModelOptions& options) {
  const std::size_t before = command.get_options().size();
  CLI::Option* const folder =
      command.add_option("--model", options.folder,
                         "Signed model (directory or file) to verify before the program starts. It "
                         "must be on the approved lists that the GPU requires");
  CLI::Option* const bundle =
      command.add_option("--model-signature", options.bundle, "The model's signature bundle")
          ->needs(folder);
  folder->needs(bundle);
  add_model_trust(command, options.trust);
  const std::vector<CLI::Option*> all = command.get_options();
  for (std::size_t i = before; i < all.size(); ++i)
    all[i]->group("Signed model");
}

/// Mounts the directory read-only, or warns that it cannot, and verifies the model. Call it before
/// other threads start.
Outcome<HeldModel> hold_model(const GateModelOptions& options, const evidence::ModelTrust& trust,
                              const Session& session) {
  HeldModel out;
  const Outcome<void> held = gate::hold_read_only(options.folder);
  out.is_read_only = held.has_value();
  if (!held && !options.is_quiet) session.log(describe(held.error(), session.language()));
  const ModelHashing hashing(options.hashing);
  DAYMARK_TRY(out.model,
              gate::ServedModel::admit({options.folder, options.bundle}, trust, hashing.options()));
  return out;
}

/// Warns if no argument of the command mentions the model, since the server may then serve another.
void note_unnamed_model(const GateModelOptions& options, const std::vector<std::string>& command,
                        const Session& session) {
  std::error_code ignored;
  std::string plain = std::filesystem::path(options.folder).lexically_normal().string();
  if (plain.size() > 1 && plain.ends_with('/')) plain.pop_back();
  const std::string whole = std::filesystem::weakly_canonical(plain, ignored).string();
  const auto names_it = [&](const std::string& argument) {
    return argument.find(plain) != std::string::npos || argument.find(whole) != std::string::npos;
  };
  if (options.is_quiet || std::ranges::any_of(command, names_it)) return;
  session.log("none of the program's arguments mentions " + plain +
              ", so Daymark can't tell whether it serves this model");
}

nlohmann::ordered_json model_json(const HeldModel& held) {
  const evidence::ModelVerdict& verdict = held.model->verdict();
  return {{"name", held.model->entry().name}, {"statement", verdict.statement},
          {"files", verdict.files},           {"bytes", verdict.bytes},
          {"signer", verdict.signer},         {"read_only", held.is_read_only}};
}

/// Lists each card once.
Outcome<std::vector<gate::CandidateGpu>> installed_gpus() {
  DAYMARK_TRY(const auto home, home_context());
  std::vector<gate::CandidateGpu> out;
  if (!home) return out;
  const installation::Directory directory(home_folder());
  DAYMARK_TRY(const std::string text, read_text(directory.settings()));
  DAYMARK_TRY(const installation::Settings settings,
              about(installation::parse_settings(text), directory.settings()));
  for (const installation::ContextChip& chip : home->chips) {
    const auto found =
        std::ranges::find(settings.chips, chip.name, &installation::GovernedChip::name);
    gate::CandidateGpu gpu{chip.name, chip.governor, directory.chip(chip.name)};
    if (found != settings.chips.end() && !found->is_simulated()) {
      if (!found->part_of.empty()) continue;
      gpu.serial = found->serial;
      gpu.uuid = found->uuid;
      gpu.pci = found->pci;
    }
    for (const std::string& name : installation::extra_entries_of(settings.chips, chip.name))
      gpu.other_entries.push_back(directory.socket(name));
    out.push_back(std::move(gpu));
  }
  return out;
}

/// The names of the GPUs whose driver calls are hanging in the host service.
std::vector<std::string> hanging_gpus() {
  const installation::Directory directory(home_folder());
  std::vector<std::string> out;
  for (const gate::CandidateGpu& gpu : installed_gpus().value_or(std::vector<gate::CandidateGpu>()))
    if (installation::read_saved_gpu(directory, gpu.name).hangs) out.push_back(gpu.name);
  return out;
}

Outcome<governor::Status> status_at(const std::string& socket) {
  DAYMARK_TRY(governor::OwnedStatus owned,
              governor::Client(agent::socket_transport(socket)).status());
  owned.status.denial_reason = {};  // It points into `owned`.
  return owned.status;
}

/// The GPU that the user named, those of the enclosing job, or else all in the installation.
Outcome<std::vector<gate::CandidateGpu>> named_gpus(const GovernorAccess& access,
                                                    const std::optional<permits::JobRecord>& job) {
  Outcome<std::vector<gate::CandidateGpu>> installed = installed_gpus();
  if (!installed && access.socket.empty()) return installed;
  std::vector<gate::CandidateGpu> all =
      std::move(installed).value_or(std::vector<gate::CandidateGpu>());
  if (access.socket.empty() && access.chip.empty()) {
    std::vector<gate::CandidateGpu> out = all;
    std::erase_if(out, [&](const gate::CandidateGpu& gpu) {
      return job && !job->chips.empty() && std::ranges::count(job->chips, gpu.name) == 0;
    });
    if (!out.empty()) return out;
  }
  DAYMARK_TRY(const std::string socket, socket_of(access));
  const auto found = std::ranges::find_if(all, [&](const gate::CandidateGpu& gpu) {
    return gpu.socket == socket || std::ranges::count(gpu.other_entries, socket) != 0;
  });
  return std::vector{found == all.end() ? gate::CandidateGpu{socket, socket} : *found};
}

/// Removes the GPUs that are absent or hidden from this process.
Outcome<std::vector<gate::CandidateGpu>> usable_gpus(std::vector<gate::CandidateGpu> gpus,
                                                     const gate::Environment& environment) {
  const std::string first = gpus.front().name;
  std::erase_if(gpus, [](const gate::CandidateGpu& gpu) { return is_absent_at(gpu.socket); });
  if (gpus.empty()) return refuse(errc::device_absent, first);
  if (std::ranges::all_of(gpus, &std::string::empty, &gate::CandidateGpu::serial)) return gpus;
  const std::vector<std::string> hanging = hanging_gpus();
  std::erase_if(gpus, [&](const auto& gpu) { return std::ranges::count(hanging, gpu.name) != 0; });
  if (gpus.empty()) return refuse(errc::device_hanging, first);
  SystemClock clock;
  std::stop_source stop;
  std::vector<device::Vendor> vendors =
      device::open_isolated_vendors(clock, {.directory = home_folder(), .stop = stop.get_token()});
  const auto devices = gate::list_devices(vendors, {hanging.size(), [&] { stop.request_stop(); }});
  return gate::allowed_gpus(std::move(gpus), devices, environment);
}

/// Removes the GPUs that must not decide on a job of this size, but keeps at least `count`.
void keep_eligible(std::vector<gate::CandidateGpu>& gpus, std::uint32_t world_size,
                   std::size_t count) {
  std::vector<std::string> sockets(gpus.size());
  std::ranges::transform(gpus, sockets.begin(), &gate::CandidateGpu::socket);
  sockets = gate::eligible_governors(sockets, world_size, status_at);
  std::ranges::stable_partition(gpus, [&](const gate::CandidateGpu& gpu) {
    return std::ranges::count(sockets, gpu.socket) != 0;
  });
  // If too few GPUs are eligible, keep some others, whose refusal explains why the job cannot run.
  gpus.resize(std::min(gpus.size(), std::max(sockets.size(), count)));
}

/// The file is not synced, because it is a log and not evidence.
Outcome<void> append_to_log(const std::string& file, const std::string& text) {
  if (file.empty() || (std::ofstream(file, std::ios::app) << text << std::flush)) return {};
  return refuse(errc::file_not_written, file);
}

nlohmann::ordered_json note_line(const gate::GateNote& note) {
  nlohmann::ordered_json line{{"event", gate::name_of(note.event)},
                              {"time", to_rfc3339(note.time)}};
  if (note.reason != Errc{}) line["reason"] = entry_of(note.reason).name;
  if (!note.subject.empty()) line["file"] = note.subject;
  if (!note.detail.empty()) line["detail"] = note.detail;
  return line;
}

gate::GateKind gate_kind(const RunOptions& options) {
  return options.model.folder.empty() ? gate::GateKind::program : gate::GateKind::model;
}

/// For a GPU of the local installation, an unreachable governor means that the service is down.
bool is_service_down(const Failure& why) {
  const std::string socket = installation::Directory(home_folder()).host_socket();
  return why.error.code == errc::net_unreachable && why.subject.contains(socket);
}

std::string reason_text(const Failure& why, const Session& session) {
  return is_service_down(why) ? "Daymark is not running on this host. Start it with `daymark up`, "
                                "or with `systemctl start daymark` if you installed the package."
                              : describe(why, session.language());
}

std::string stop_text(const gate::StopReason& reason, const Session& session) {
  return fmt::format("{}{} ({})", reason.gpu.empty() ? "" : reason.gpu + ": ",
                     reason_text(reason.why, session), entry_of(reason.why.error.code).name);
}

Outcome<Exit> print_refusal(const Failure& why, const RunOptions& options, const Session& session,
                            const std::vector<gate::StopReason>& refusals = {}) {
  if (why.error.code == errc::usage_wrong) return std::unexpected(why);
  const ErrorEntry& entry = entry_of(why.error.code);
  // Only a refusal by the governor or a list gets the note on bypassing. Other failures do not.
  const bool by_policy =
      entry.name.starts_with("gov_") || why.error.code == errc::gate_model_unlisted;
  std::string text = fmt::format("refused: {} ({}){}", reason_text(why, session), entry.name,
                                 by_policy ? " " + gate::level_note(gate_kind(options)) : "");
  nlohmann::ordered_json out{{"verdict", "refused"},
                             {"reason", error_json(why.error.code, session.language())},
                             {"level", "L1"},
                             {"detail", reason_text(why, session)}};
  std::vector<std::string> each;
  for (const gate::StopReason& one : refusals) {
    const std::string_view name = entry_of(one.why.error.code).name;
    out["refused_by"].push_back({{"gpu", one.gpu}, {"reason", name}});
    each.push_back(fmt::format("{} ({})", one.gpu, name));
  }
  const bool had_choice = options.governor.chip.empty() && options.governor.socket.empty();
  if (by_policy && had_choice && !each.empty()) {
    text += fmt::format(" Refused by {}.", fmt::join(each, ", "));
  }
  session.print(out, text);
  const bool as_shell = options.pass_status && why.error.code == errc::gate_not_started;
  return as_shell ? static_cast<Exit>(os::exec_failed_status) : Exit::negative;
}

/// Takes the GPUs, runs the command and reports its events.
class GatedRun {
 public:
  GatedRun(const RunOptions& options, const Session& session, usage::JobLabel label)
      : options_(options),
        session_(session),
        label_(std::move(label)),
        clock_(session.clock()),
        peers_{nullptr, clock_.get(), &random_, [this](const auto& what) { report(what); }},
        gpus_([](const std::string& socket) { return agent::socket_transport(socket); }),
        job_(options.gate, peers_) {
    job_.on_permit_end = [this](const gate::StopReason& reason) { report(reason); };
  }

  Outcome<Exit> run_on(const std::vector<gate::CandidateGpu>& candidates, const HeldModel& held) {
    const net::StopSignals signals([this] { stop_ = true; });
    if (const Outcome<void> admitted = admit(candidates); !admitted) {
      return print_refusal(admitted.error(), options_, session_, gpus_.refusals());
    }
    if (held.model) peers_.watches.push_back(held.model.get());
    begin_usage();
    const Outcome<int> status =
        job_.run(stop_, gpus_.environment_for_job(gate::current_environment(), !options_.is_rank));
    for (gate::JobGpus::Held& one : gpus_.held()) {
      if (one.claim) warn_about_usage(one.claim->end(clock_->now()));
    }
    return status ? print_result(*status, held) : print_refusal(status.error(), options_, session_);
  }

 private:
  Outcome<void> admit(const std::vector<gate::CandidateGpu>& candidates) {
    DAYMARK_CHECK(job_.open());
    {
      const auto turn = candidates.size() > 1 ? gate::wait_for_turn(home_folder()) : std::nullopt;
      DAYMARK_CHECK(
          gpus_.take(candidates, options_.gpus, job_, options_.gate.job.value_or(JobId{})));
    }
    return options_.mapped.empty() ? Outcome<void>() : watch_mapped_code();
  }

  /// Compares the code that the job maps with the lists of approved programs.
  Outcome<void> watch_mapped_code() {
    gate::MappedRules rules;
    rules.refuses = options_.mapped == "refuse";
    rules.lists = options_.programs;
    rules.cache = options_.cache.empty() ? "" : options_.cache + "/code.digests";
    if (rules.refuses && rules.lists.empty()) {
      return refuse(errc::usage_wrong, "--mapped refuse",
                    "This mode needs a list of approved programs. Specify one with --programs.");
    }
    const auto note_code = [this](const gate::CodeNote& what) { report(what); };
    DAYMARK_TRY(mapped_, gate::MappedWatch::make(std::move(rules),
                                                 {&gpus_.held().front().governor, note_code}));
    peers_.watches.push_back(mapped_.get());
    return {};
  }

  /// The job runs even if its label cannot be stored, because a full disk must not stop work.
  void begin_usage() {
    if (gpus_.held().front().gpu.directory.empty()) return;
    auto labels = usage::JobLabelFile::open(installation::Directory(home_folder()).labels());
    warn_about_usage(labels ? labels->append(label_) : std::unexpected(labels.error()));
    for (gate::JobGpus::Held& one : gpus_.held()) {
      if (!one.claim && one.is_shared) {
        notify(
            fmt::format("Too few GPUs are free, so this job shares {} and its hours with others.",
                        one.gpu.name));
        one.claim = node::GpuClaim::share(one.gpu.directory).value_or(std::nullopt);
      }
      if (one.claim) warn_about_usage(one.claim->begin(usage::job_id(label_), clock_->now()));
      if (one.gpu.serial.empty() || !one.gpu.devices.empty()) continue;
      notify(
          fmt::format("The job is not restricted to {}, because the GPU's library did not identify "
                      "it. The driver may be released or failing; see `daymark status`.",
                      one.gpu.name));
    }
  }

  Exit print_result(int status, const HeldModel& held) const {
    if (options_.pass_status && !session_.json()) return static_cast<Exit>(status);
    nlohmann::ordered_json out{{"verdict", "ran"},      {"status", status},   {"level", "L1"},
                               {"gpus", gpus_.names()}, {"job", label_.name}, {"stopped", nullptr}};
    std::string text = fmt::format("exited with status {}", status);
    if (const auto& reason = job_.stop_reason()) {
      out["stopped"] = {{"gpu", reason->gpu},
                        {"reason", error_json(reason->why.error.code, session_.language())}};
      text += is_frozen_ ? " after the gate stopped it: " : " during its drain time: ";
      text += stop_text(*reason, session_);
    } else if (stop_) {
      text += " after `gate run` was interrupted or terminated";
    }
    if (held.model) out["model"] = model_json(held);
    session_.print(out, text);
    return options_.pass_status ? static_cast<Exit>(status) : exit_of(status == 0);
  }

  void notify(const std::string& line) const {
    if (!options_.pass_status) session_.log(line);
  }

  void warn_about_usage(const Outcome<void>& done) const {
    if (!done) notify("The job may be missing from usage reports: " + describe(done.error()));
  }

  /// The job continues if the log fails, because a full disk must not stop work.
  void log_event(const nlohmann::ordered_json& line) {
    const auto done = append_to_log(options_.log_file, print_json(line) + '\n');
    if (done || has_warned_about_log_.exchange(true)) return;
    notify("Events are missing from the log: " + describe(done.error()));
  }

  void report(const gate::StopReason& reason) const {
    notify(fmt::format("stopping: {} The job is frozen in {} unless the GPU permits it again.",
                       stop_text(reason, session_), options_.drain.value_or("5m")));
  }

  void report(const gate::GateNote& what) {
    nlohmann::ordered_json line = note_line(what);
    if (what.event == gate::GateEvent::started) line["gpus"] = gpus_.names();
    if (const auto& reason = job_.stop_reason()) {
      line.emplace("reason", entry_of(reason->why.error.code).name);
      if (!reason->gpu.empty()) line["gpu"] = reason->gpu;
    }
    log_event(line);
    if (what.event == gate::GateEvent::resumed) {
      is_frozen_ = false;
      notify("resumed");
    }
    if (what.event != gate::GateEvent::paused) return;
    is_frozen_ = true;
    const Failure why(what.reason, what.subject, what.detail);
    notify(fmt::format("{}: {} {}", gate::name_of(what.event), describe(why, session_.language()),
                       gate::level_note(gate_kind(options_))));
  }

  void report(const gate::CodeNote& what) {
    const bool is_file = what.code.kind == gate::CodeKind::file;
    const std::string digest = is_file ? to_hex(what.code.digest) : "";
    log_event({{"event", "mapped"},
               {"reason", entry_of(what.reason).name},
               {"file", what.code.path},
               {"digest", is_file ? nlohmann::ordered_json(digest) : nlohmann::ordered_json()},
               {"process", what.code.process},
               {"time", to_rfc3339(clock_->now())}});
    if (!options_.log_file.empty()) return;
    notify(fmt::format("{}: {} {}", what.code.path, sentence(what.reason, session_.language()),
                       digest));
  }

  const RunOptions& options_;
  const Session& session_;
  usage::JobLabel label_;
  std::unique_ptr<Clock> clock_;
  crypto::SystemRandom random_;
  std::atomic<bool> stop_{false};
  std::atomic<bool> has_warned_about_log_{false};
  bool is_frozen_ = false;
  gate::GatePeers peers_;
  gate::JobGpus gpus_;
  std::unique_ptr<gate::MappedWatch> mapped_;
  gate::GatedJob job_;
};

/// Each of --gpus and --job-size takes its default from the other.
Outcome<void> choose_size(RunOptions& options, std::size_t usable) {
  std::uint32_t& world = options.gate.world_size;
  if (!options.has_job_size) world = std::max(options.gpus, 1U);
  if (options.gpus == 0) options.gpus = std::clamp(world, 1U, static_cast<std::uint32_t>(usable));
  if (options.gpus <= std::max(world, 1U)) return {};
  return refuse(errc::usage_wrong, "--job-size",
                "The size of the whole job cannot be less than --gpus.");
}

Outcome<Exit> run(RunOptions options, const Session& session) {
  if (options.drain) {
    DAYMARK_TRY(options.gate.drain, duration_argument("--drain", *options.drain));
  }
  std::error_code missing;
  if (std::filesystem::equivalent(options.log_file, options.gate.command.front(), missing)) {
    return refuse(errc::file_exists, options.log_file,
                  common_phrase::output_is_input.format(session.language(), "command"));
  }
  options.gate.more_programs_files = options.programs;
  const gate::Environment environment = gate::current_environment();
  crypto::SystemRandom random;
  options.job.command = options.gate.command.front();
  options.job.user = gate::current_user();
  DAYMARK_TRY(usage::JobLabel label, gate::make_job_label(options.job, environment, random));
  const std::optional<permits::JobRecord> job = own_job();
  options.gate.job = job ? job->id : usage::job_id(label);
  DAYMARK_TRY(std::vector<gate::CandidateGpu> named, named_gpus(options.governor, job));
  auto candidates = usable_gpus(std::move(named), environment);
  if (!candidates) return print_refusal(candidates.error(), options, session);
  if (const auto rank = gate::local_rank(environment); rank && options.gpus == 0) {
    options.is_rank = true;
    *candidates = {gate::gpu_of_rank(*candidates, *rank)};
  }
  DAYMARK_CHECK(choose_size(options, candidates->size()));
  keep_eligible(*candidates, options.gate.world_size, options.gpus);
  if (!options.cache.empty()) {
    DAYMARK_CHECK(make_folder(options.cache));
    options.model.hashing.cache = options.cache + "/model.digests";
  }
  options.model.is_quiet = options.pass_status;
  HeldModel held;
  if (!options.model.folder.empty()) {
    DAYMARK_TRY(const evidence::ModelTrust trust, model_trust(options.model.trust, session));
    note_unnamed_model(options.model, options.gate.command, session);
    auto admitted = hold_model(options.model, trust, session);
    if (!admitted) return print_refusal(admitted.error(), options, session);
    held = *std::move(admitted);
    options.gate.model = held.model->entry();
  }
  return GatedRun(options, session, std::move(label)).run_on(*candidates, held);
}

void add_job_options(CLI::App& command, RunOptions& options) {
  command.add_option("--job", options.job.name,
                     "Name of the job in usage reports (default: the program's file name)");
  command.add_option(
      "--account", options.job.account,
      "Account of the job in usage reports (default: that of the Slurm job, if any)");
  command
      .add_option("--gpus", options.gpus,
                  "Number of GPUs to take on this host (default: --job-size, or all that the job "
                  "can use here if they are fewer)")
      ->check(CLI::Range(1U, 1024U));
  command
      .add_option("--job-size", options.gate.world_size,
                  "Number of GPUs that the job uses together, on all hosts (default: --gpus, or 1)")
      ->each([&options](const std::string&) { options.has_job_size = true; });
}

}  // namespace

void define_gate_run(CLI::App& command, Session& session) {
  auto options = std::make_shared<RunOptions>();
  add_governor_options(command, options->governor);
  command
      .add_option("--programs", options->programs,
                  "List of approved programs. Repeat it for the licence's list, the policy's list "
                  "and any lists that will replace them")
      ->expected(1)
      ->take_all();
  add_job_options(command, *options);
  command
      .add_option("--class", options->gate.job_class,
                  "Job class that the job declares, from 0 to 31")
      ->check(CLI::Range(0, 31));
  command.add_option("--drain", options->drain,
                     "How long the program may keep running after its permit ends, before it is "
                     "frozen. Processes that handle SIGUSR1 receive it first (default: 5m)");
  command.add_option("--event-file", options->log_file, "Append events to this file as JSON lines");
  command.add_flag("--pass-status", options->pass_status,
                   "Exit silently with the program's own status, or with 1 if it was refused");
  command
      .add_option("--mapped", options->mapped,
                  "Compare the libraries and other code that the job maps with the approved lists. "
                  "'note' reports unapproved code, and 'refuse' freezes the job")
      ->check(CLI::IsMember({"note", "refuse"}));
  command.add_option("--cache", options->cache,
                     "Cache the digests of model files and mapped files in this directory, so that "
                     "the next job reads only changed files");
  add_gate_model(command, options->model);
  add_required(command, "command", options->gate.command,
               "Program to run and its arguments, after --");
  command.positionals_at_end();
  command.footer(
      "Example: daymark gate run --job llama-7b --gpus 4 -- ./train\n"
      "Example: daymark gate run --model llama --model-signature llama/model.sig --signer "
      "maker.pub --programs programs.cbor -- server --model llama");
  session.on_run(command, [options, &session] { return run(*options, session); });
}

}  // namespace daymark::cli
