// daymark usage reconcile: what chips counted, against Slurm's accounting and the machine's power.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_usage_reconcile(CLI::App& family, Session& session);

}  // namespace daymark::cli
