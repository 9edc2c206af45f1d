// The subcommands of `daymark fleet`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_fleet_census(CLI::App& family, Session& session);
void add_fleet_import(CLI::App& family, Session& session);
void add_fleet_return(CLI::App& family, Session& session);

}  // namespace daymark::cli
