// daymark simulate supernode: simulates a supernode in one process.
#include <csignal>
#include <filesystem>
#include <stop_token>

#include "common/commands.h"
#include "common/options.h"
#include <fmt/format.h>

#include "daymark/base/hex.h"
#include "daymark/base/phrase.h"
#include "daymark/base/shell.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/base/time.h"
#include "daymark/crypto/random.h"
#include "daymark/net/signals.h"
#include "daymark/sim/supernode/errors.h"
#include "daymark/sim/supernode/machine.h"
#include "daymark/sim/supernode/output_directory.h"

namespace daymark::cli {

namespace demo_phrase {
#define DAYMARK_PHRASE DAYMARK_PHRASE_CONSTANT
#include "simulate/supernode_phrases.def"
#undef DAYMARK_PHRASE
}  // namespace demo_phrase

namespace {

using nlohmann::ordered_json;

struct SupernodeOptions {
  std::size_t nodes = supernode::cloud_matrix_nodes;
  std::string out = "supernode";
};

std::string day_of(UnixMillis time) {
  return to_rfc3339(time).substr(0, std::string_view("2027-03-01").size());
}

/// Returns false if standard output has been closed.
bool print_scenario_step(const supernode::Step& step) {
  const std::string line =
      fmt::format("{}  {}{}\n", day_of(step.time), step.kept ? "" : "UNEXPECTED: ", step.text);
  return std::fputs(line.c_str(), stdout) >= 0 && std::fflush(stdout) == 0;
}

ordered_json steps_json(const supernode::ScenarioResult& result) {
  ordered_json out = ordered_json::array();
  for (const supernode::Step& step : result.steps) {
    ordered_json one;
    one["name"] = step.name;
    one["time"] = to_rfc3339(step.time);
    one["text"] = step.text;
    one["verdict"] = step.kept ? "kept" : "unkept";
    out.push_back(std::move(one));
  }
  return out;
}

Outcome<Exit> print_result(const supernode::ScenarioResult& result, const std::string& directory,
                           const Session& session) {
  const std::string fingerprint = to_hex(result.charter);
  const auto path = [&](std::string_view name) {
    return (std::filesystem::path(directory) / name).string();
  };
  ordered_json out;
  out["verdict"] = result.kept() ? "kept" : "unkept";
  out["nodes"] = result.nodes;
  out["chips"] = result.nodes * supernode::node_chips;
  out["charter"] = fingerprint;
  out["steps"] = steps_json(result);
  out["report"] = path(supernode::page_name);
  out["proof"] = result.kept() ? ordered_json(path(supernode::proof_name)) : ordered_json();
  if (!result.kept()) {
    out["reason"] = error_json(errc::supernode_unkept, session.language());
    const Failure why(errc::supernode_unkept, result.steps.back().name);
    session.print(out, fmt::format("{}\nReport: {}", describe(why, session.language()),
                                   path(supernode::page_name)));
    return Exit::negative;
  }

  session.print(out, demo_phrase::result_files.format(
                         session.language(), path(supernode::page_name),
                         shell_quoted(path(supernode::proof_name)), fingerprint));
  return Exit::success;
}

/// Prints each step as it finishes, then writes the report and the proof.
Outcome<Exit> run_supernode(const SupernodeOptions& options, const Session& session) {
  std::stop_source stop;
  const net::StopSignals signals([&] { stop.request_stop(); });
  DAYMARK_CHECK(supernode::check_directory(options.out));
  DAYMARK_TRY(const TemporaryDirectory scratch, TemporaryDirectory::make());
  supernode::MachinePlan plan;
  plan.nodes = options.nodes;
  plan.folder = scratch.path() + "/pods";
  plan.stop = stop.get_token();
  plan.language = session.language();
  crypto::SystemRandom random;
  plan.seed = get_big_endian<std::uint64_t>(random.draw<8>());
  if (session.at_terminal()) {
    session.log(demo_phrase::starting.format(session.language(),
                                             options.nodes * supernode::node_chips + 1));
  }
  // If the reader closes the pipe, stop the simulation but still remove its temporary files.
  (void)std::signal(SIGPIPE, SIG_IGN);
  const auto on_step = [&](const supernode::Step& step) {
    if (!session.json() && !print_scenario_step(step)) stop.request_stop();
  };
  DAYMARK_TRY(const supernode::ScenarioResult result, supernode::run_scenario(plan, on_step));
  DAYMARK_CHECK(supernode::write_result(result, options.out));
  return print_result(result, options.out, session);
}

}  // namespace

void define_simulate_supernode(CLI::App& command, Session& session) {
  auto options = std::make_shared<SupernodeOptions>();
  command.add_flag("--supernode")->group("");  // It has no effect, but released scripts pass it.
  add_with_default(command, "--hosts", options->nodes, "Number of hosts, each with eight GPUs")
      ->check(CLI::Range(std::size_t{2}, supernode::cloud_matrix_nodes));
  add_with_default(command, "--out", options->out, "Directory for the report and the proof");
  command.footer("Example: daymark simulate supernode --out supernode");
  session.on_run(command, [options, &session] { return run_supernode(*options, session); });
}

}  // namespace daymark::cli
