// daymark stocktake: are these accelerators here? A challenge, answers from the hosts, a judgement.
#include "commands.h"
#include "stocktake_answer.h"
#include "stocktake_compute.h"
#include "stocktake_judge.h"
#include "stocktake_new.h"

namespace daymark::cli {

void add_stocktake(CLI::App& app, Session& session) {
  CLI::App* family = app.add_subcommand(
      "stocktake",
      "Run an inventory audit: check a list of GPUs against the GPUs that are installed");
  family->require_subcommand(1);
  add_stocktake_new(*family, session);
  add_stocktake_answer(*family, session);
  add_stocktake_judge(*family, session);
  add_stocktake_compute(*family, session);
}

}  // namespace daymark::cli
