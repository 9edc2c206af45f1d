#include "simulate/supernode.h"

#include <csignal>
#include <filesystem>
#include <stop_token>

#include "common/arguments.h"
#include "simulate/supernode_phrases.h"
#include <fmt/format.h>

#include "daymark/base/file.h"
#include "daymark/base/hex.h"
#include "daymark/base/shell.h"
#include "daymark/base/temporary_directory.h"
#include "daymark/base/time.h"
#include "daymark/crypto/random.h"
#include "daymark/net/signals.h"
#include "daymark/sim/supernode/errors.h"
#include "daymark/sim/supernode/output_directory.h"
#include "daymark/sim/supernode/proof_verifier.h"

namespace daymark::cli {

namespace {

using nlohmann::ordered_json;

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

Outcome<Exit> verify_machine(const std::string& file, const std::string& trust,
                             const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(file, supernode::proof_size_max));
  std::optional<Digest> fingerprint;
  if (!trust.empty()) {
    DAYMARK_TRY(fingerprint, hex_argument<32>("--trust", trust));
  }
  const supernode::ProofVerdict verdict = supernode::judge_proof(bytes, fingerprint);
  session.print_text(to_json(verdict, session.language()), to_text(verdict, session.language()));
  switch (verdict.result) {
    case bundle::BundleResult::verified: return Exit::success;
    case bundle::BundleResult::consistent: return Exit::not_done;
    case bundle::BundleResult::refused: break;
  }
  return Exit::negative;
}

}  // namespace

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

void define_verify_supernode(CLI::App& command, Session& session) {
  auto file = std::make_shared<std::string>();
  auto trust = std::make_shared<std::string>();
  add_required(command, "file", *file, "Proof file written by `daymark simulate supernode`");
  command.add_option("--trust", *trust, "Fingerprint of the charter that you trust");
  command.footer("Example: daymark verify supernode supernode/supernode.proof --trust 3ba5…");
  session.on_run(command,
                 [file, trust, &session] { return verify_machine(*file, *trust, session); });
}

}  // namespace daymark::cli
