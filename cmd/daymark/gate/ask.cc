// daymark gate ask checks whether a job would be permitted. daymark gate levels shows what each
// gate enforces.

#include <algorithm>

#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/gate/cluster/local_host.h"
#include "daymark/gate/levels.h"

namespace daymark::cli {

namespace {

struct AskOptions {
  gate::JobRequest request;
  std::string gate;  ///< The gate whose limitations are added to a refusal.
};

std::vector<std::string> gate_names() {
  std::vector<std::string> out;
  out.reserve(gate::gate_levels().size());
  for (const gate::GateLevel& level : gate::gate_levels())
    out.emplace_back(level.name);
  return out;
}

std::string level_note_of(std::string_view gate_name) {
  const auto found = std::ranges::find(gate::gate_levels(), gate_name, &gate::GateLevel::name);
  return found == gate::gate_levels().end() ? "" : gate::level_note(found->kind);
}

Outcome<Exit> check_job_request(const AskOptions& options, const Session& session) {
  DAYMARK_TRY(const gate::JobCheck check, cluster::local_job_check(home_folder(), session.clock()));
  const Outcome<void> checked = check(options.request);
  if (checked) {
    session.print({{"verdict", "permitted"}, {"level", "L1"}}, "permitted");
    return Exit::success;
  }
  const Failure& why = checked.error();
  nlohmann::ordered_json answer{{"verdict", "refused"},
                                {"reason", error_json(why.error.code, session.language())},
                                {"level", "L1"}};
  std::string text = describe(why, session.language());
  if (!options.gate.empty()) {
    answer["note"] = level_note_of(options.gate);
    text.append(" ").append(level_note_of(options.gate));
  }
  session.print(answer, text);
  return Exit::negative;
}

Outcome<Exit> show_levels(const Session& session) {
  nlohmann::ordered_json list = nlohmann::ordered_json::array();
  std::string text;
  for (const gate::GateLevel& level : gate::gate_levels()) {
    list.push_back({{"gate", level.name},
                    {"level", "L1"},
                    {"holds", level.holds},
                    {"gone_round_by", level.round},
                    {"seen_by", level.seen}});
    text += fmt::format("{}: {}\n  bypassed by: {}\n  detected by: {}\n", level.name, level.holds,
                        level.round, level.seen);
  }
  text.pop_back();
  session.print({{"gates", list}}, text);
  return Exit::success;
}

}  // namespace

void define_gate_ask(CLI::App& command, Session& session) {
  auto options = std::make_shared<AskOptions>();
  gate::JobRequest* const request = &options->request;
  add_with_default(command, "--job-size", request->chips,
                   "Number of GPUs that the job uses across all hosts");
  add_with_default(command, "--gpus", request->chips_here,
                   "Number of the job's GPUs on this host. Use 0 for a job that will start later");
  command
      .add_option("--class", request->job_class, "Job class that the job declares, from 0 to 31")
      ->check(CLI::Range(0, 31));
  command.add_option("--job", request->job, "The scheduler's name for the job");
  command.add_flag(
      "--may-share", request->may_share,
      "Also count GPUs that are running another job, because the caller knows which are free");
  command.add_flag("--queued", request->is_queued,
                   "Treat the job as queued, and don't add running jobs to its GPU count");
  command.add_option("--gate", options->gate, "Add a note on this gate's limits to a refusal")
      ->check(CLI::IsMember(gate_names()));
  command.footer(
      "Count GPUs as a scheduler does: each die or partition is one. They are converted to cards, "
      "which a licence counts.\n"
      "Example: daymark gate ask --job-size 16 --gpus 8");
  session.on_run(command, [options, &session] { return check_job_request(*options, session); });
}

void define_gate_levels(CLI::App& command, Session& session) {
  command.footer("Example: daymark gate levels");
  session.on_run(command, [&session] { return show_levels(session); });
}

}  // namespace daymark::cli
