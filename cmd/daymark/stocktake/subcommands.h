// The subcommands of `daymark stocktake`. Each function adds its subcommands to the given parent.
#pragma once

#include "common/session.h"

namespace daymark::cli {

void add_stocktake_answer(CLI::App& family, Session& session);
void add_stocktake_attest(CLI::App& family, Session& session);
void add_stocktake_collect(CLI::App& family, Session& session);
void add_stocktake_compute(CLI::App& family, Session& session);
void add_stocktake_judge(CLI::App& family, Session& session);
void add_stocktake_new(CLI::App& family, Session& session);
void add_stocktake_record_bmc(CLI::App& family, Session& session);

}  // namespace daymark::cli
