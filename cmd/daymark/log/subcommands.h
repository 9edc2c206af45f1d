// The subcommands of `daymark log`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_log_bench(CLI::App& family, Session& session);
void add_log_monitor(CLI::App& family, Session& session);

}  // namespace daymark::cli
