// The subcommands of `daymark redteam`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_redteam_all(CLI::App& family, Session& session);
void add_redteam_gates(CLI::App& family, Session& session);
void add_redteam_law(CLI::App& family, Session& session);
void add_redteam_location(CLI::App& family, Session& session);
void add_redteam_stocktake(CLI::App& family, Session& session);

}  // namespace daymark::cli
