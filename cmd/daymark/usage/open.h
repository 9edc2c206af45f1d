// daymark usage open: shows chosen usage records with their proof. daymark usage check: verifies
// such a file, or that of `usage report --sign`, without any installation.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_usage_open(CLI::App& family, Session& session);
void add_usage_check(CLI::App& family, Session& session);

}  // namespace daymark::cli
