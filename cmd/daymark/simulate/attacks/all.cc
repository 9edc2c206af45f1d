// daymark simulate attacks --all: every attack of the threat model against a simulated fleet.

#include "common/data_files.h"

#include "daymark/redteam/threats/campaign.h"
#include "daymark/redteam/threats/report_files.h"

namespace daymark::cli {

namespace {

struct AllOptions {
  bool all = false;
  threats::ReportFiles files;
  threats::CampaignOptions campaign;
};

Outcome<Exit> attack_all(const AllOptions& options, const Session& session) {
  DAYMARK_CHECK(threats::check_report_files(options.files));
  DAYMARK_TRY(
      const locate::DelayMatrix delays,
      locate::load_matrix(data_path("rtt/cloud/nodes.csv"), data_path("rtt/cloud/rtt.csv")));
  threats::ThreatReport report;
  {
    Progress progress("attacks", threats::campaign_steps());
    const auto play = [](const twin::TwinPlan& plan) { return twin::simulate_in_child(plan, {}); };
    DAYMARK_TRY(report, threats::attack_all(options.campaign, delays, play, progress));
  }
  DAYMARK_CHECK(threats::write_report_files(report, options.files));
  session.print_text(threats::to_json(report), threats::to_text(report));
  return exit_of(report.as_promised());
}

}  // namespace

void define_simulate_attacks(CLI::App& command, Session& session) {
  command.require_subcommand(0, 1);
  auto options = std::make_shared<AllOptions>();
  CLI::Option* all = command.add_flag(
      "--all", options->all, "Run the attacks in the threat model against simulated fleets");
  command.add_option("--html", options->files.html, "Write the results to this HTML file")
      ->needs(all);
  command
      .add_option(
          "--markdown", options->files.markdown,
          "Write the results to this Markdown file, between its begin and end markers if it exists")
      ->needs(all);
  add_with_default(command, "--seed", options->campaign.fleet.seed,
                   "Random seed; the same seed gives the same results")
      ->needs(all);
  add_with_default(command, "--gpus", options->campaign.fleet.chips,
                   "Number of GPUs in each simulated fleet")
      ->needs(all)
      ->check(CLI::Range(100, 1'000'000));
  command.footer(
      "--all takes a few minutes. The exit status is 1 if an attack that should be stopped "
      "succeeds.\n"
      "Example: daymark simulate attacks --all --html attacks.html");
  for (CLI::App* const other : command.get_subcommands({}))
    other->excludes(all);
  command.callback([options, &command, &session] {
    if (!command.get_subcommands().empty()) return;
    if (!options->all) throw CLI::RequiredError("--all or a subcommand");
    session.run([&] { return attack_all(*options, session); });
  });
}

}  // namespace daymark::cli
