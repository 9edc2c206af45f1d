// daymark demo: simulates a supernode in one process.
#include "common/commands.h"
#include "simulate/supernode.h"

namespace daymark::cli {

void add_demo(CLI::App& app, Session& session) {
  auto options = std::make_shared<SupernodeOptions>();
  CLI::App* command = app.add_subcommand(
      "demo", "Simulate a governed supernode of 384 GPUs and write a proof of what happened");
  command->add_flag("--supernode")
      ->description("Run the supernode simulation (the default, and the only one)");
  command->add_option("--nodes", options->nodes, "Number of nodes, each with eight GPUs")
      ->check(CLI::Range(std::size_t{2}, supernode::cloud_matrix_nodes))
      ->capture_default_str();
  command->add_option("--out", options->out, "Directory for the report and the proof")
      ->capture_default_str();
  command->footer("Example: daymark simulate supernode --supernode --out supernode");
  session.on_run(*command, [options, &session] { return run_supernode(*options, session); });
  add_verify_supernode(*app.get_subcommand("verify"), session);
}

}  // namespace daymark::cli
