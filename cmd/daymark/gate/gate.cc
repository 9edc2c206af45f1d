// daymark gate: commands that check for a permit before work starts.
#include "common/commands.h"
#include "gate/ask.h"

namespace daymark::cli {

void add_gate(CLI::App& app, Session& session) {
  CLI::App* family = app.add_subcommand(
      "gate", "Enforce licence limits on programs, containers and scheduler jobs");
  family->require_subcommand(1);
  add_gate_run(*family, session);
  add_gate_approve(*family, session);
  add_gate_ask(*family, session);
  add_gate_enforce(*family, session);
  add_gate_open(*family, session);
  add_gate_admin(*family, session);
  add_gate_holders(*family, session);
  add_gate_container(*family, session);
  add_gate_webhook(*family, session);
}

}  // namespace daymark::cli
