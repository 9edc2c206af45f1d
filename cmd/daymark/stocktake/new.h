// daymark stocktake new.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_stocktake_new(CLI::App& family, Session& session);

}  // namespace daymark::cli
