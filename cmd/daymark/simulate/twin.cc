// daymark twin: models of clusters and fleets that estimate what a rule would cost and detect.
#include "common/commands.h"
#include "simulate/step.h"

namespace daymark::cli {

void add_twin(CLI::App& app, Session& session) {
  CLI::App* family = app.add_subcommand(
      "twin", "Estimate what a rule would cost and detect, using a model of a cluster");
  family->require_subcommand(1);
  add_twin_collective(*family, session);
  add_twin_step(*family, session);
  add_link_limit(*family, session);
  add_cluster_limit(*family, session);
  add_twin_licence(*family, session);
  add_twin_timing(*family, session);
  add_twin_losses(*family, session);
  add_twin_fleet(*family, session);
}

}  // namespace daymark::cli
