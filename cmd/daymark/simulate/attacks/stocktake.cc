// daymark simulate attacks stocktake.

#include "daymark/redteam/stocktake_attacks.h"

namespace daymark::cli {

namespace {

Exit cheat_at_stocktake(const redteam::StocktakeAttackOptions& options, const Session& session) {
  redteam::StocktakeReport report;
  {
    Progress progress("runs", options.runs);
    report = redteam::attack_stocktake(options, progress);
  }
  session.print_text(redteam::to_json(report), redteam::to_text(report));
  return exit_of(report.as_promised());
}

}  // namespace

void define_simulate_attacks_stocktake(CLI::App& command, Session& session) {
  auto options = std::make_shared<redteam::StocktakeAttackOptions>();
  add_with_default(command, "--runs", options->runs,
                   "Number of simulated audits; each runs every attack at different positions")
      ->check(CLI::Range(1, 100'000));
  add_with_default(command, "--seed", options->seed,
                   "Random seed; the same seed gives the same sites and attacks");
  command.footer(
      "The test uses simulated sites with the real file formats and the real verifier. The exit "
      "status is 1 if an attack that should be caught succeeds, or if an honest GPU is flagged.\n"
      "Example: daymark simulate attacks stocktake --runs 100");
  session.on_run(command, [options, &session]() -> Outcome<Exit> {
    return cheat_at_stocktake(*options, session);
  });
}

}  // namespace daymark::cli
