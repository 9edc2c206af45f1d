// daymark gate: programs under the chip's permits, and what else asks before work starts.
#include "commands.h"
#include "gate_approve.h"
#include "gate_ask.h"
#include "gate_container.h"
#include "gate_enforce.h"
#include "gate_holders.h"
#include "gate_run.h"
#include "gate_webhook.h"

namespace daymark::cli {

void add_gate(CLI::App& app, Session& session) {
  CLI::App* family = app.add_subcommand(
      "gate", "Enforce licence limits on programs, containers and scheduler jobs");
  family->require_subcommand(1);
  add_gate_run(*family, session);
  add_gate_approve(*family, session);
  add_gate_ask(*family, session);
  add_gate_enforce(*family, session);
  add_gate_holders(*family, session);
  add_gate_container(*family, session);
  add_gate_webhook(*family, session);
}

}  // namespace daymark::cli
