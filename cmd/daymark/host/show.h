// daymark host show: the accelerators of this machine, as their drivers describe them.
#pragma once

#include "common/session.h"

namespace daymark::cli {

/// Adds the command to `family`.
void add_host_show(CLI::App& family, Session& session);

}  // namespace daymark::cli
