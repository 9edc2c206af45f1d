// daymark gate enforce --dry-run: prints what the closed gate would do.
#pragma once

#include "common/session.h"

#include "daymark/gate/permits/dry_run.h"

namespace daymark::cli {

/// The exit status is negative if anything would be refused or frozen.
[[nodiscard]] Exit print_dry_run(const permits::DryRun& run, const Session& session);

}  // namespace daymark::cli
