// The subcommands of `daymark catalog`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_catalog_compare(CLI::App& family, Session& session);

}  // namespace daymark::cli
