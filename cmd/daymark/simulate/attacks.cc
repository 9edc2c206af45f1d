// daymark simulate attacks: runs attacks against your own fleet or a simulated one, to check that
// they are refused.
#include <algorithm>
#include <filesystem>

#include "common/commands.h"
#include "common/data_files.h"
#include "common/options.h"
#include "locate/options.h"
#include <fmt/format.h>

#include "daymark/agent/transport.h"
#include "daymark/base/file.h"
#include "daymark/base/progress.h"
#include "daymark/crypto/key_file.h"
#include "daymark/net/witness_client.h"
#include "daymark/order/order_file.h"
#include "daymark/redteam/data_attacks.h"
#include "daymark/redteam/direct_attacks.h"
#include "daymark/redteam/gate_attacks.h"
#include "daymark/redteam/law_attacks.h"
#include "daymark/redteam/socket_attacks.h"
#include "daymark/redteam/stocktake_attacks.h"
#include "daymark/redteam/threats/campaign.h"
#include "daymark/redteam/threats/report_files.h"
#include "daymark/tlog/log_store.h"

namespace daymark::cli {

namespace {

/// Prints the response to an attack. The exit status is 0 if the attack was refused.
Exit report_attack(const redteam::AttackRefusal& refusal, const Session& session) {
  if (!refusal) {
    session.print({{"verdict", "accepted"}}, "ACCEPTED: the attack succeeded");
    return Exit::negative;
  }
  auto reason = error_json(refusal->error.code, session.language());
  session.print({{"verdict", "refused"}, {"reason", reason}, {"level", "L1"}},
                fmt::format("refused: {} ({})", describe(*refusal, session.language()),
                            entry_of(refusal->error.code).name));
  return Exit::success;
}

struct HandOverOptions {
  std::string file;
  std::string socket;
  std::string proof;
};

/// Sends an order directly to a governor, bypassing the authority.
Outcome<Exit> hand_over(const HandOverOptions& options, const Session& session) {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(options.file, order::order_file_size_max));
  DAYMARK_TRY(const order::OrderFile file, about(order::parse_order_file(bytes), options.file));
  std::string proof;
  if (!options.proof.empty()) {
    DAYMARK_TRY(proof, read_text(options.proof, tlog::proof_size_max));
  }
  governor::Client chip(agent::socket_transport(options.socket));
  DAYMARK_TRY(const redteam::AttackRefusal refusal,
              redteam::send_unlogged_order(file, options.file, std::move(proof), chip));
  return report_attack(refusal, session);
}

struct SplitViewOptions {
  std::string log_key;
  std::string folder;
  std::string url;
  std::string vkey;
};

/// Signs a second history with the log's own key and asks a witness to cosign it.
Outcome<Exit> split_view(const SplitViewOptions& options, const Session& session) {
  DAYMARK_TRY(const crypto::KeyPair key, crypto::read_key_pair(options.log_key));
  const auto ask = [](const net::WitnessPeer& peer, const net::CosignatureRequest& request) {
    return net::request_cosignature(peer, request);
  };
  DAYMARK_TRY(const redteam::AttackRefusal refusal,
              redteam::present_split_view({key.name, key.sign}, options.folder,
                                          {options.url, options.vkey}, ask));
  return report_attack(refusal, session);
}

struct LocationAttackOptions {
  std::string nodes = data_path("rtt/cloud/nodes.csv");
  std::string rtt = data_path("rtt/cloud/rtt.csv");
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

Outcome<Exit> attack_law(std::uint64_t seed, const Session& session) {
  const auto attacks = redteam::law_attacks();
  std::vector<redteam::LawRow> rows;
  {
    Progress progress("tries", attacks.size());
    for (const redteam::LawAttack& attack : attacks) {
      DAYMARK_TRY(redteam::LawRow row, redteam::play_attack(attack, seed));
      rows.push_back(std::move(row));
      progress.advance_to(rows.size());
    }
  }
  session.print_text(redteam::to_json(rows), redteam::to_text(rows));
  return exit_of(std::ranges::all_of(rows, &redteam::LawRow::as_promised));
}

Outcome<Exit> cheat_at_stocktake(const redteam::StocktakeAttackOptions& options,
                                 const Session& session) {
  redteam::StocktakeReport report;
  {
    Progress progress("runs", options.runs);
    report = redteam::attack_stocktake(options, progress);
  }
  session.print_text(redteam::to_json(report), redteam::to_text(report));
  return exit_of(report.as_promised());
}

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

void define_simulate_attacks_hand_over(CLI::App& command, Session& session) {
  auto order = std::make_shared<HandOverOptions>();
  add_required(command, "order", order->file, "Order file");
  add_required(command, "--governor", order->socket, "Path of the governor's socket");
  command.add_option("--proof", order->proof,
                     "File with a log proof to send with the order, such as a forged one");
  command.footer("Example: daymark simulate attacks hand-over secret.order --governor g.sock");
  session.on_run(command, [order, &session] { return hand_over(*order, session); });
}

void define_simulate_attacks_split_view(CLI::App& command, Session& session) {
  auto view = std::make_shared<SplitViewOptions>();
  add_required(command, "--log-key", view->log_key, "File with the log's private key");
  add_required(command, "--data-dir", view->folder, "Directory in which to create the second log");
  add_required(command, "--witness-url", view->url, "URL of the witness");
  add_required(command, "--vkey", view->vkey, "Verifier key of the witness");
  command.footer(
      "Example: daymark simulate attacks split-view --log-key l.key --data-dir x --witness-url URL "
      "…");
  session.on_run(command, [view, &session] { return split_view(*view, session); });
}

void define_simulate_attacks_location(CLI::App& command, Session& session) {
  auto options = std::make_shared<LocationAttackOptions>();
  add_nodes_option(command, options->nodes);
  add_rtt_option(command, options->rtt);
  add_with_default(command, "--trials", options->data.trials,
                   "Number of trials per attack and distance");
  add_seed_option(command, options->data.seed);
  add_with_default(command, "--faults", options->data.faults,
                   "Number of beacon operators that may lie");
  add_with_default(command, "--within", options->data.within_km,
                   "Radius of the claimed area, in km");
  add_speed_option(command, options->speed);
  add_with_default(command, "--rounds", options->sockets.rounds,
                   "Number of rounds per attack over sockets");
  CLI::Option* data =
      command.add_flag("--data-only", options->data_only,
                       "Run only the attacks that use the table of round-trip times");
  command
      .add_flag("--sockets-only", options->sockets_only, "Run only the attacks that use sockets")
      ->excludes(data);
  add_svg_option(command, options->svg, "the table of results");
  command.footer(
      "The exit status is 1 if an attack that should be stopped succeeds.\n"
      "Example: daymark simulate attacks location --svg a.svg");
  session.on_run(command, [options, &session] { return attack_location(*options, session); });
}

void define_simulate_attacks_law(CLI::App& command, Session& session) {
  auto seed = std::make_shared<std::uint64_t>(1);
  add_seed_option(command, *seed);
  command.footer(
      "The test uses a simulated fleet in memory and takes about a minute. The exit status is 1 if "
      "an attack that should be stopped succeeds.\n"
      "Example: daymark simulate attacks law");
  session.on_run(command, [seed, &session] { return attack_law(*seed, session); });
}

void define_simulate_attacks_stocktake(CLI::App& command, Session& session) {
  auto options = std::make_shared<redteam::StocktakeAttackOptions>();
  add_with_default(command, "--runs", options->runs,
                   "Number of simulated audits; each runs every attack at different positions")
      ->check(CLI::Range(1, 100'000));
  add_seed_option(command, options->seed);
  command.footer(
      "The test uses simulated sites with the real file formats and the real verifier. The exit "
      "status is 1 if an attack that should be caught succeeds, or if an honest GPU is flagged.\n"
      "Example: daymark simulate attacks stocktake --runs 100");
  session.on_run(command, [options, &session] { return cheat_at_stocktake(*options, session); });
}

void define_simulate_attacks_gates(CLI::App& command, Session& session) {
  command.footer(
      "The test creates its own cgroup and uses /dev/fuse as a mock GPU. The exit status is 1 if "
      "an attack that should be stopped succeeds.\n"
      "Example: daymark simulate attacks gates");
  session.on_run(command, [&session]() -> Outcome<Exit> {
    const redteam::GateReport report = redteam::attack_gates();
    session.print_text(redteam::to_json(report), redteam::to_text(report));
    return exit_of(report.as_promised());
  });
}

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
  add_seed_option(command, options->campaign.fleet.seed)->needs(all);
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
