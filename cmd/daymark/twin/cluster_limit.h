// daymark twin cluster-limit: what a limit on the size of a cluster costs a training run.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_cluster_limit(CLI::App& family, Session& session);

}  // namespace daymark::cli
