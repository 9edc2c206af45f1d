// daymark gate run: runs a program, optionally with a signed model, while the GPU permits it.
#include <algorithm>
#include <atomic>
#include <fstream>

#include "common/arguments.h"
#include "common/governor_access.h"
#include "common/home.h"
#include "gate/job.h"
#include "gate/mapped.h"
#include "gate/model.h"
#include "gate/subcommands.h"
#include <fmt/format.h>

#include "daymark/agent/transport.h"
#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/crypto/random.h"
#include "daymark/device/errors.h"
#include "daymark/gate/errors.h"
#include "daymark/gate/gate.h"
#include "daymark/gate/gpu_selection.h"
#include "daymark/gate/levels.h"
#include "daymark/governor/errors.h"
#include "daymark/net/signals.h"
#include "daymark/net/unix_socket.h"

namespace daymark::cli {

namespace {

struct RunOptions {
  gate::GateOptions gate;
  std::vector<std::string> programs;
  GovernorAccess governor;
  std::string log_file;
  std::string cache;
  std::optional<std::string> drain;
  bool pass_status = false;
  GateMappedOptions mapped;
  GateModelOptions model;
};

/// The file is not synced, because it is a log and not evidence.
void append_line(const std::string& file, const nlohmann::ordered_json& line) {
  if (file.empty()) return;
  constexpr auto replace = nlohmann::ordered_json::error_handler_t::replace;
  std::ofstream(file, std::ios::app) << line.dump(-1, ' ', false, replace) << '\n';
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

/// The governor sockets to try: the one that the user named, those of the enclosing job's GPUs, or
/// else all in the installation.
Outcome<std::vector<std::string>> sockets_for(const GovernorAccess& access,
                                              const std::optional<permits::JobRecord>& job) {
  std::vector<std::string> out;
  const bool has_chips = job && !job->chips.empty();
  if (access.socket.empty() && access.chip.empty()) {
    DAYMARK_TRY(const auto home, home_context());
    for (const installation::ContextChip& chip :
         home ? home->chips : std::vector<installation::ContextChip>{}) {
      const bool is_the_jobs =
          !has_chips || std::ranges::find(job->chips, chip.name) != job->chips.end();
      if (is_the_jobs) out.push_back(chip.governor);
    }
  }
  if (!out.empty()) return out;
  DAYMARK_TRY(std::string one, socket_of(access));
  return std::vector{std::move(one)};
}

Outcome<governor::Status> status_at(const std::string& socket) {
  DAYMARK_TRY(governor::OwnedStatus owned,
              governor::Client(agent::socket_transport(socket)).status());
  owned.status.denial_reason = {};  // It points into `owned`.
  return owned.status;
}

/// Removes the GPUs that are absent or must not decide on this job.
Outcome<void> keep_eligible(std::vector<std::string>& sockets, std::uint32_t world_size) {
  const std::string first = sockets.front();
  std::erase_if(sockets, is_absent_at);
  if (sockets.empty()) return refuse(errc::device_absent, first.substr(first.rfind('#') + 1));
  sockets = gate::eligible_governors(sockets, world_size, status_at);
  return {};
}

/// Runs the command and reports its events.
class GatedRun {
 public:
  GatedRun(const RunOptions& options, const Session& session)
      : options_(options), session_(session), clock_(session.clock()) {}

  /// Runs the command on the first GPU that has no other job.
  Outcome<int> run_on(const std::vector<std::string>& sockets, gate::ServedModel* model) {
    std::atomic<bool> stop{false};
    const net::StopSignals signals([&] { stop = true; });
    Outcome<int> status = 0;
    for (const std::string& socket : sockets) {
      status = run_at(socket, model, stop);
      if (status || status.error().error.code != errc::gov_other_job) break;
    }
    return status;
  }

 private:
  Outcome<int> run_at(const std::string& socket, gate::ServedModel* model,
                      const std::atomic<bool>& stop) {
    governor::Client client(agent::socket_transport(socket));
    const auto note = [this](const gate::GateNote& what) { report(what); };
    gate::GatePeers peers{&client, clock_.get(), &random_, note};
    const auto note_code = [this](const gate::CodeNote& what) { report(what); };
    const std::string digests = options_.cache.empty() ? "" : options_.cache + "/code.digests";
    DAYMARK_TRY(const auto mapped,
                mapped_watch(options_.mapped, {options_.programs, digests, note_code}, client));
    if (mapped) peers.watches.push_back(mapped.get());
    if (model != nullptr) peers.watches.push_back(model);
    return gate::run_gate(options_.gate, peers, stop);
  }

  void report(const gate::GateNote& what) const {
    append_line(options_.log_file, note_line(what));
    if (options_.pass_status) return;
    if (what.event == gate::GateEvent::resumed) session_.log("resumed");
    if (what.event != gate::GateEvent::paused) return;
    const Failure why(what.reason, what.subject, what.detail);
    session_.log(fmt::format("{}: {} {}", gate::name_of(what.event),
                             describe(why, session_.language()),
                             gate::level_note(gate_kind(options_))));
  }

  void report(const gate::CodeNote& what) const {
    nlohmann::ordered_json line = to_json(what);
    line["time"] = to_rfc3339(clock_->now());
    append_line(options_.log_file, line);
    const bool shown = options_.log_file.empty() && !options_.pass_status;
    if (shown) session_.log(to_text(what, session_.language()));
  }

  const RunOptions& options_;
  const Session& session_;
  std::unique_ptr<Clock> clock_;
  crypto::SystemRandom random_;
};

Exit print_refusal(const Failure& why, const RunOptions& options, const Session& session) {
  const ErrorEntry& entry = entry_of(why.error.code);
  // Only a refusal by the governor or a list gets the note on bypassing. Other failures do not.
  const bool by_policy =
      entry.name.starts_with("gov_") || why.error.code == errc::gate_model_unlisted;
  session.print({{"verdict", "refused"},
                 {"reason", error_json(why.error.code, session.language())},
                 {"level", "L1"}},
                fmt::format("refused: {} ({}){}", describe(why, session.language()), entry.name,
                            by_policy ? " " + gate::level_note(gate_kind(options)) : ""));
  return Exit::negative;
}

Outcome<Exit> run(RunOptions options, const Session& session) {
  if (options.drain) {
    DAYMARK_TRY(options.gate.drain, duration_argument("--drain", *options.drain));
  }
  options.gate.more_programs_files = options.programs;
  const std::optional<permits::JobRecord> job = own_job();
  if (job) options.gate.job = job->id;
  DAYMARK_TRY(std::vector<std::string> sockets, sockets_for(options.governor, job));
  if (const Outcome<void> kept = keep_eligible(sockets, options.gate.world_size); !kept) {
    return print_refusal(kept.error(), options, session);
  }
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
  const Outcome<int> status = GatedRun(options, session).run_on(sockets, held.model.get());
  if (!status && status.error().error.code == errc::usage_wrong) {
    return std::unexpected(status.error());
  }
  if (!status) return print_refusal(status.error(), options, session);
  if (options.pass_status && !session.json()) return static_cast<Exit>(*status);
  nlohmann::ordered_json out{{"verdict", "ran"}, {"status", *status}, {"level", "L1"}};
  if (held.model) out["model"] = to_json(held);
  session.print(out, fmt::format("exited with status {}", *status));
  return options.pass_status ? static_cast<Exit>(*status) : exit_of(*status == 0);
}

}  // namespace

void add_gate_run(CLI::App& family, Session& session) {
  auto options = std::make_shared<RunOptions>();
  CLI::App* command =
      family.add_subcommand("run", "Run a program for as long as the GPU permits it");
  add_governor_options(*command, options->governor);
  command
      ->add_option("--programs", options->programs,
                   "List of approved programs. Repeat it for the licence's list, the policy's list "
                   "and any lists that will replace them")
      ->expected(1)
      ->take_all();
  command
      ->add_option("--world", options->gate.world_size, "Number of GPUs that the job uses together")
      ->capture_default_str();
  command
      ->add_option("--class", options->gate.job_class,
                   "Job class that the job declares, from 0 to 31")
      ->check(CLI::Range(0, 31));
  command->add_option("--drain", options->drain,
                      "How long the program may keep running after its permit ends, before it is "
                      "frozen. Processes that handle SIGUSR1 receive it first (default: 5m)");
  command->add_option("--log", options->log_file, "Append events to this file as JSON lines");
  command->add_flag("--pass-status", options->pass_status,
                    "Exit silently with the program's own status, or with 1 if it was refused");
  add_gate_mapped(*command, options->mapped);
  command->add_option("--cache", options->cache,
                      "Cache the digests of model files and mapped files in this directory, so "
                      "that the next job reads only changed files");
  add_gate_model(*command, options->model);
  command
      ->add_option("command", options->gate.command, "Program to run and its arguments, after --")
      ->required();
  command->positionals_at_end();
  command->footer(
      "Example: daymark gate run -- ./train\n"
      "Example: daymark gate run --model llama --bundle llama/model.sig --key maker.pub --programs "
      "programs.cbor -- server --model llama");
  session.on_run(*command, [options, &session] { return run(*options, session); });
}

}  // namespace daymark::cli
