// daymark usage reconcile: compares recorded usage with Slurm accounting and a power log.
#include <algorithm>

#include "common/arguments.h"
#include "common/authority_access.h"
#include "common/commands.h"
#include "common/home.h"
#include "common/options.h"
#include "common/time_zone_option.h"
#include "usage/records.h"

#include "daymark/base/errors.h"
#include "daymark/base/file.h"
#include "daymark/node/installation/context.h"
#include "daymark/node/installation/directory.h"
#include "daymark/node/installation/state_files.h"
#include "daymark/usage/reconcile/accounting_fleet.h"
#include "daymark/usage/reconcile/reconcile_power.h"

namespace daymark::cli {

namespace {

struct ReconcileOptions {
  std::vector<std::string> proofs;
  AuthorityAccess authority;
  unsigned devices_per_gpu = 0;  ///< 0 if the option is absent.
  std::string sacct;
  std::string month;
  std::string power;
  std::string power_began;
  std::vector<std::string> nodes;
  std::string encoding;
  std::vector<std::string> power_columns;
  std::string power_unit;
  std::string time_zone;
};

/// The number of dies or partitions of this host's largest card.
unsigned local_devices_per_gpu() {
  const auto settings = installation::read_settings(installation::Directory(home_folder()))
                            .value_or(installation::Settings{});
  unsigned out = 1;
  for (const installation::GovernedChip& chip : settings.chips)
    out = std::max(out, chip.devices);
  return out;
}

Outcome<void> compare_with_sacct(const ReconcileOptions& options, const usage::CollectedUsage& home,
                                 usage::Reconciliation& out) {
  const std::string node = options.nodes.empty() ? "" : options.nodes.front();
  const usage::SacctOptions how{.encoding = options.encoding,
                                .node = node.empty() ? installation::host_name() : node,
                                .may_infer_node = node.empty(),
                                .recorded_jobs = usage::slurm_jobs_in(home.labels),
                                .devices_per_gpu = options.devices_per_gpu == 0
                                                       ? local_devices_per_gpu()
                                                       : options.devices_per_gpu};
  DAYMARK_TRY(usage::Accounting accounting, usage::read_sacct(options.sacct, how));
  DAYMARK_TRY(out.comparisons, home.compare_with(accounting, options.month));
  out.accounting = std::move(accounting.input);
  return {};
}

Outcome<void> compare_with_power(const ReconcileOptions& options, const usage::CollectedUsage& home,
                                 usage::Reconciliation& out) {
  usage::PowerLogOptions how{.encoding = options.encoding, .columns = options.power_columns};
  DAYMARK_TRY(how.time_zone, time_zone_argument(options.time_zone));
  if (!options.power_began.empty()) {
    DAYMARK_TRY(how.began, time_argument("--power-began", options.power_began));
  }
  if (!options.power_unit.empty()) how.unit_watts = options.power_unit == "kW" ? 1000 : 1;
  DAYMARK_TRY(usage::PowerLog log, usage::load_power_log(options.power, how));
  DAYMARK_TRY(usage::Comparisons more,
              about(usage::compare_power_log(home.records(), log, options.month), options.power));
  std::ranges::move(more, std::back_inserter(out.comparisons));
  out.power = std::move(log.input);
  return {};
}

Outcome<usage::Reconciliation> reconcile_host(const ReconcileOptions& options) {
  if (options.nodes.size() > 1) {
    return refuse(errc::usage_wrong, "--node",
                  "This host has only one name. To compare several hosts, pass their proofs.");
  }
  DAYMARK_TRY(const usage::CollectedUsage home, home_usage({}));
  usage::Reconciliation out;
  if (!options.sacct.empty()) DAYMARK_CHECK(compare_with_sacct(options, home, out));
  if (!options.power.empty()) DAYMARK_CHECK(compare_with_power(options, home, out));
  return out;
}

Outcome<std::map<std::string, std::string>> slurm_names_of_hosts(
    const std::vector<std::string>& arguments, const std::vector<usage::FleetGpu>& gpus) {
  std::map<std::string, std::string> out;
  for (const std::string& text : arguments) {
    const std::size_t sign = text.find('=');
    const std::string host = text.substr(0, sign);
    if (sign == std::string::npos || sign + 1 == text.size() ||
        std::ranges::count(gpus, host, &usage::FleetGpu::host) == 0) {
      return refuse(errc::usage_wrong, "--node",
                    "With proofs, write HOST=NAME for a host in `daymark gpu list`, not " + text);
    }
    out[host] = text.substr(sign + 1);
  }
  return out;
}

Outcome<usage::Reconciliation> reconcile_proofs(const ReconcileOptions& options) {
  if (!options.power.empty()) {
    return refuse(errc::usage_wrong, "--power",
                  "A power log belongs to one host. Compare it on that host, without proofs.");
  }
  DAYMARK_TRY(const authority::AuthorityClient client, client_of(options.authority));
  DAYMARK_TRY(const std::string body, client.list("/chips"));
  DAYMARK_TRY(std::vector<usage::FleetGpu> gpus,
              about(usage::parse_fleet_gpus(body), client.url()));
  usage::FleetAccountingOptions how{options.encoding, std::max(options.devices_per_gpu, 1U)};
  DAYMARK_TRY(how.node_of_host, slurm_names_of_hosts(options.nodes, gpus));
  usage::FleetUsage fleet(std::move(gpus), options.month);
  for (const std::string& name : options.proofs) {
    DAYMARK_TRY(const std::vector<Byte> file, read_file(name, usage::usage_proof_max));
    DAYMARK_CHECK(fleet.add(name, file));
  }
  return usage::reconcile_fleet(fleet, options.sacct, how);
}

Outcome<Exit> reconcile(const ReconcileOptions& options, const Session& session) {
  if (options.sacct.empty() && options.power.empty()) {
    return refuse(errc::usage_wrong, "reconcile",
                  "Specify what to compare the usage with: --sacct FILE, --power FILE or both.");
  }
  DAYMARK_CHECK(month_argument(options.month));
  DAYMARK_TRY(const usage::Reconciliation out,
              options.proofs.empty() ? reconcile_host(options) : reconcile_proofs(options));
  session.print_text(session.json() ? usage::to_json(out) : "",
                     usage::to_text(out, session.language()));
  if (std::ranges::any_of(out.comparisons, &usage::Comparison::differs)) return Exit::negative;
  return out.is_complete() ? Exit::success : Exit::not_done;
}

}  // namespace

void define_usage_reconcile(CLI::App& command, Session& session) {
  auto options = std::make_shared<ReconcileOptions>();
  command.add_option("proof", options->proofs,
                     "Proofs from `daymark usage export` (default: this host's own records)");
  command.add_option(
      "--sacct", options->sacct,
      "File with the output of `sacct -P`, including JobIDRaw, AllocTRES, Elapsed and NodeList");
  add_repeatable(command, "--node", options->nodes,
                 "This host's name in Slurm's NodeList (default: the host name). With proofs, "
                 "write HOST=NAME, and repeat it for each host that has another name");
  command
      .add_option("--devices-per-gpu", options->devices_per_gpu,
                  "Number of dies or partitions that Slurm counts for one card (default: that of "
                  "this host's cards, or 1 with proofs)")
      ->check(CLI::Range(1, 1024));
  command.add_option("--month", options->month,
                     "Month that the accounting covers (UTC), for example 2026-12. Jobs from other "
                     "months are not reported as missing from it");
  command.add_option("--power", options->power,
                     "Power log from the management controller (BMC): a table of time and watts");
  command.add_option(
      "--power-began", options->power_began,
      "Start time of the power log (RFC 3339), if its times are seconds since the start");
  add_repeatable(command, "--power-column", options->power_columns,
                 "Name or number of the column with the machine's power. Repeat it to add up "
                 "several columns (default: detected)");
  command
      .add_option("--power-unit", options->power_unit,
                  "Unit of the power column (default: the unit in its header, or W)")
      ->check(CLI::IsMember({"W", "kW"}));
  command.add_option("--time-zone", options->time_zone,
                     "Time zone of the power log, if its times state none, such as Asia/Shanghai "
                     "or +08:00 (default: UTC)");
  command.add_option("--encoding", options->encoding,
                     "Encoding of the files, such as GB18030 or Big5 (default: detected)");
  add_authority_options(command, options->authority);
  command.footer(
      "The exit status is 1 if there is a difference, and 3 if the comparison is incomplete.\n"
      "Example: daymark usage reconcile --month 2026-12 --sacct sacct.txt --power bmc.csv\n"
      "Example: daymark usage reconcile proofs/*.proof --month 2026-12 --sacct sacct.txt");
  session.on_run(command, [options, &session] { return reconcile(*options, session); });
}

}  // namespace daymark::cli
