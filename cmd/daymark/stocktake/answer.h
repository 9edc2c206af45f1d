// daymark stocktake answer.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_stocktake_answer(CLI::App& family, Session& session);

}  // namespace daymark::cli
