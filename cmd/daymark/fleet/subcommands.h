// The subcommands of `daymark fleet`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

#include "daymark/inventory/census/fleet_store.h"

namespace daymark::cli {

void add_fleet_census(CLI::App& family, Session& session);
void add_fleet_import(CLI::App& family, Session& session);
void add_fleet_return(CLI::App& family, Session& session);
void add_fleet_timing(CLI::App& family, Session& session);

/// Returns the store in this installation's home directory.
[[nodiscard]] census::FleetStore fleet_store();

}  // namespace daymark::cli
