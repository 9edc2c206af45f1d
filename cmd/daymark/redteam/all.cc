// daymark redteam --all: every attack of the threat model against a simulated fleet.
#include <filesystem>

#include "common/data_files.h"
#include "redteam/subcommands.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/redteam/threats/campaign.h"

namespace daymark::cli {

namespace {

struct AllOptions {
  bool all = false;
  std::string html;
  std::string markdown;
  threats::CampaignOptions campaign;
};

/// Before minutes of work, whose result could not be written.
Outcome<void> check_place(const std::string& file) {
  std::error_code failed;
  const std::filesystem::path folder = std::filesystem::absolute(file, failed).parent_path();
  if (!file.empty() && !std::filesystem::is_directory(folder, failed))
    return refuse(errc::file_not_written, file, "its directory does not exist");
  if (std::filesystem::is_directory(file, failed))
    return refuse(errc::file_not_written, file, "it is a directory");
  return {};
}

/// A page of one's own keeps all but the tables between its marks.
Outcome<std::string> page_with(const std::string& file, const std::string& tables) {
  std::error_code failed;
  if (!std::filesystem::exists(file, failed)) return tables;
  DAYMARK_TRY(const std::string page, read_text(file));
  const std::optional<std::string> out = threats::replace_tables(page, tables);
  if (out) return *out;
  return refuse(errc::file_exists, file,
                "to have the tables inserted, add the lines <!-- begin: daymark redteam --all --> "
                "and <!-- end: daymark redteam --all --> to the file");
}

Outcome<Exit> attack_all(const AllOptions& options, const Session& session) {
  DAYMARK_CHECK(check_place(options.html));
  DAYMARK_CHECK(check_place(options.markdown));
  if (!options.markdown.empty()) DAYMARK_CHECK(page_with(options.markdown, ""));
  DAYMARK_TRY(
      const locate::DelayMatrix delays,
      locate::load_matrix(data_path("rtt/cloud/nodes.csv"), data_path("rtt/cloud/rtt.csv")));
  threats::ThreatReport report;
  {
    Progress progress("attacks", threats::campaign_steps());
    const auto play = [](const twin::TwinPlan& plan) { return twin::play_beside(plan, {}); };
    DAYMARK_TRY(report, threats::attack_all(options.campaign, delays, play, progress));
  }
  if (!options.html.empty()) DAYMARK_CHECK(write_text(options.html, threats::to_html(report)));
  if (!options.markdown.empty()) {
    DAYMARK_TRY(const std::string page, page_with(options.markdown, threats::to_markdown(report)));
    DAYMARK_CHECK(write_text(options.markdown, page));
  }
  session.print_text(threats::to_json(report), threats::to_text(report));
  return exit_of(report.as_promised());
}

}  // namespace

void add_redteam_all(CLI::App& family, Session& session) {
  auto options = std::make_shared<AllOptions>();
  CLI::Option* all = family.add_flag(
      "--all", options->all, "Run the attacks in the threat model against simulated fleets");
  family.add_option("--html", options->html, "Write the results to this HTML file")->needs(all);
  family
      .add_option(
          "--markdown", options->markdown,
          "Write the results to this Markdown file, between its begin and end markers if it exists")
      ->needs(all);
  family
      .add_option("--seed", options->campaign.fleet.seed,
                  "Random seed; the same seed gives the same results")
      ->needs(all)
      ->capture_default_str();
  family
      .add_option("--chips", options->campaign.fleet.chips,
                  "Number of GPUs in each simulated fleet")
      ->needs(all)
      ->check(CLI::Range(100, 1'000'000))
      ->capture_default_str();
  family.footer(
      "--all takes a few minutes. The exit status is 1 if an attack that should be stopped "
      "succeeds.\n"
      "Example: daymark redteam --all --html attacks.html");
  for (CLI::App* const other : family.get_subcommands({}))
    other->excludes(all);
  family.callback([options, &family, &session] {
    if (!family.get_subcommands().empty()) return;
    if (!options->all) throw CLI::RequiredError("--all or a subcommand");
    session.run([&] { return attack_all(*options, session); });
  });
}

}  // namespace daymark::cli
