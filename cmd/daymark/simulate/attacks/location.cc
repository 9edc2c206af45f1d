// daymark simulate attacks location.
#include <filesystem>

#include "common/data_files.h"

#include "daymark/base/file.h"
#include "daymark/redteam/data_attacks.h"
#include "daymark/redteam/socket_attacks.h"

namespace daymark::cli {

namespace {

struct LocationAttackOptions {
  std::string nodes;
  std::string rtt;
  std::string speed = "fiber";
  redteam::DataAttackOptions data;
  redteam::SocketAttackOptions sockets;
  bool data_only = false;
  bool sockets_only = false;
  std::string svg;
};

Outcome<Exit> attack_location(LocationAttackOptions options, const Session& session) {
  redteam::AttackReport report;
  DAYMARK_TRY(options.data.speed, about(locate::parse_speed(options.speed), "--speed"));
  report.seed = options.data.seed;
  report.faults = options.data.faults;
  report.speed = options.data.speed;
  report.within_km = options.data.within_km;
  const std::filesystem::path table(options.rtt);
  report.data = (table.parent_path().filename() / table.filename()).string();
  if (!options.sockets_only) {
    DAYMARK_TRY(const locate::DelayMatrix matrix, locate::load_matrix(options.nodes, options.rtt));
    DAYMARK_TRY(report.rows, redteam::attack_data(matrix, options.data));
  }
  if (!options.data_only) {
    DAYMARK_TRY(std::vector<redteam::AttackRow> rows, redteam::attack_sockets(options.sockets));
    for (redteam::AttackRow& row : rows)
      report.rows.push_back(std::move(row));
  }
  if (!options.svg.empty()) DAYMARK_CHECK(write_text(options.svg, redteam::to_svg(report)));
  session.print_text(redteam::to_json(report), redteam::to_text(report));
  return exit_of(report.as_promised());
}

}  // namespace

void define_simulate_attacks_location(CLI::App& command, Session& session) {
  auto options = std::make_shared<LocationAttackOptions>();
  options->nodes = data_path("rtt/cloud/nodes.csv");
  options->rtt = data_path("rtt/cloud/rtt.csv");
  command.add_option("--nodes", options->nodes,
                     "CSV file of nodes, with the columns id,lat,lon,city,country");
  command.add_option("--rtt", options->rtt,
                     "CSV file of round-trip times, with the columns src,dst,min_rtt_ms");
  add_with_default(command, "--trials", options->data.trials,
                   "Number of trials per attack and distance");
  add_with_default(command, "--seed", options->data.seed,
                   "Random seed; the same seed gives the same claims");
  add_with_default(command, "--faults", options->data.faults,
                   "Number of beacon operators that may lie");
  add_with_default(command, "--within", options->data.within_km,
                   "Radius of the claimed area, in km");
  add_with_default(command, "--speed", options->speed,
                   "One-way signal speed: fiber, light, or a number in km per ms");
  add_with_default(command, "--rounds", options->sockets.rounds,
                   "Number of rounds per attack over sockets");
  CLI::Option* data =
      command.add_flag("--data-only", options->data_only,
                       "Run only the attacks that use the table of round-trip times");
  command
      .add_flag("--sockets-only", options->sockets_only, "Run only the attacks that use sockets")
      ->excludes(data);
  command.add_option("--svg", options->svg, "Write the results table to this SVG file");
  command.footer(
      "The exit status is 1 if an attack that should be stopped succeeds.\n"
      "Example: daymark simulate attacks location --svg a.svg");
  session.on_run(command, [options, &session] { return attack_location(*options, session); });
}

}  // namespace daymark::cli
