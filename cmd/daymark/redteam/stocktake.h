// daymark redteam stocktake.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_redteam_stocktake(CLI::App& family, Session& session);

}  // namespace daymark::cli
