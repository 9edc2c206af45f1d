// The subcommands of `daymark audit`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_audit_serving(CLI::App& family, Session& session);

}  // namespace daymark::cli
