// daymark stocktake: runs an inventory audit with a challenge, the hosts' answers and a result.
#include "common/commands.h"

namespace daymark::cli {

void add_stocktake(CLI::App& app, Session& session) {
  CLI::App* family = app.add_subcommand(
      "stocktake",
      "Run an inventory audit: check a list of GPUs against the GPUs that are installed");
  family->require_subcommand(1);
  add_stocktake_new(*family, session);
  add_stocktake_answer(*family, session);
  add_stocktake_judge(*family, session);
  add_stocktake_collect(*family, session);
  add_stocktake_attest(*family, session);
  add_stocktake_compute(*family, session);
  add_stocktake_record_bmc(*family, session);
}

}  // namespace daymark::cli
