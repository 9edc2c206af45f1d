// daymark demo: simulates a supernode in one process.
#include "common/commands.h"
#include "simulate/supernode.h"

namespace daymark::cli {

void define_simulate_supernode(CLI::App& command, Session& session) {
  auto options = std::make_shared<SupernodeOptions>();
  command.add_flag("--supernode")
      ->description("Run the supernode simulation (the default, and the only one)");
  add_with_default(command, "--hosts", options->nodes, "Number of nodes, each with eight GPUs")
      ->check(CLI::Range(std::size_t{2}, supernode::cloud_matrix_nodes));
  add_with_default(command, "--out", options->out, "Directory for the report and the proof");
  command.footer("Example: daymark simulate supernode --supernode --out supernode");
  session.on_run(command, [options, &session] { return run_supernode(*options, session); });
}

}  // namespace daymark::cli
