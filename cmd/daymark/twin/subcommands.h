// The subcommands of `daymark twin`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_cluster_limit(CLI::App& family, Session& session);
void add_twin_collective(CLI::App& family, Session& session);
void add_twin_fleet(CLI::App& family, Session& session);
void add_twin_licence(CLI::App& family, Session& session);
void add_link_limit(CLI::App& family, Session& session);
void add_twin_losses(CLI::App& family, Session& session);
void add_twin_timing(CLI::App& family, Session& session);

}  // namespace daymark::cli
