// The subcommands of `daymark seal`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_seal_log(CLI::App& family, Session& session);
void add_verify_releases(CLI::App& family, Session& session);
void add_seal_release(CLI::App& family, Session& session);
void add_seal_serve(CLI::App& family, Session& session);

}  // namespace daymark::cli
