// The subcommands of `daymark charter`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_charter_amend(CLI::App& family, Session& session);
void add_charter_export(CLI::App& family, Session& session);
void add_charter_replace_key(CLI::App& family, Session& session);
void add_charter_upgrade(CLI::App& family, Session& session);

}  // namespace daymark::cli
