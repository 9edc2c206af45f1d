// daymark twin link-limit|cluster-limit: what a limit costs a job.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_twin_limits(CLI::App& family, Session& session);

}  // namespace daymark::cli
