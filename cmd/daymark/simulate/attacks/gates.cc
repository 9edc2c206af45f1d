// daymark simulate attacks gates: tries to bypass each gate on this machine.

#include "daymark/redteam/gate_attacks.h"

namespace daymark::cli {

void define_simulate_attacks_gates(CLI::App& command, Session& session) {
  command.footer(
      "The test creates its own cgroup and uses /dev/fuse as a mock GPU. The exit status is 1 if "
      "an attack that should be stopped succeeds.\n"
      "Example: daymark simulate attacks gates");
  session.on_run(command, [&session]() -> Outcome<Exit> {
    const redteam::GateReport report = redteam::attack_gates();
    session.print_text(redteam::to_json(report), redteam::to_text(report));
    return exit_of(report.as_promised());
  });
}

}  // namespace daymark::cli
