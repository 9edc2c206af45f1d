// daymark pod ranks: counts the ranks of this machine's jobs, for NCCL's plugin.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_pod_ranks(CLI::App& family, Session& session);

}  // namespace daymark::cli
