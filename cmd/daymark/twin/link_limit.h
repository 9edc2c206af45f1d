// daymark twin link-limit: what a limit on the links between accelerators costs a job.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_link_limit(CLI::App& family, Session& session);

}  // namespace daymark::cli
