// daymark redteam --all: every attack of the threat model against a simulated fleet.
#pragma once

#include "common/session.h"

namespace daymark::cli {

/// After the other attacks, which exclude --all.
void add_redteam_all(CLI::App& family, Session& session);

}  // namespace daymark::cli
