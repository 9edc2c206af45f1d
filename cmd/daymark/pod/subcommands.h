// The subcommands of `daymark pod`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_pod_ranks(CLI::App& family, Session& session);
void add_pod_log(CLI::App& family, Session& session);
void add_verify_pods(CLI::App& family, Session& session);
void add_pod_serve(CLI::App& family, Session& session);

}  // namespace daymark::cli
