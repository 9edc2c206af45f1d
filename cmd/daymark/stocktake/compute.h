// daymark stocktake compute: work that only so many chips can do in time, for those that sign
// nothing.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_stocktake_compute(CLI::App& family, Session& session);

}  // namespace daymark::cli
