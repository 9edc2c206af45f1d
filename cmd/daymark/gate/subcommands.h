// The subcommands of `daymark gate`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_gate_admin(CLI::App& family, Session& session);
void add_gate_approve(CLI::App& family, Session& session);
void add_gate_container(CLI::App& family, Session& session);
void add_gate_enforce(CLI::App& family, Session& session);
void add_gate_holders(CLI::App& family, Session& session);
void add_gate_open(CLI::App& family, Session& session);
void add_gate_run(CLI::App& family, Session& session);
void add_gate_webhook(CLI::App& family, Session& session);

}  // namespace daymark::cli
