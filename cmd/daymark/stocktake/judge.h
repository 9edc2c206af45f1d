// daymark stocktake judge.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_stocktake_judge(CLI::App& family, Session& session);

}  // namespace daymark::cli
