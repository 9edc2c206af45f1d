// daymark usage reconcile: compares recorded usage with Slurm accounting and a power log.
#include <algorithm>

#include "common/arguments.h"
#include "usage/records.h"
#include "usage/subcommands.h"

#include "daymark/base/errors.h"
#include "daymark/usage/reconcile_power.h"

namespace daymark::cli {

namespace {

struct ReconcileOptions {
  std::string sacct;
  std::string month;
  std::string power;
  std::string power_began;
};

Outcome<usage::Comparisons> against_power(const ReconcileOptions& options,
                                          const std::vector<usage::ChipRecords>& chips) {
  std::optional<UnixMillis> began;
  if (!options.power_began.empty()) {
    DAYMARK_TRY(began, time_argument("--power-began", options.power_began));
  }
  DAYMARK_TRY(const std::vector<usage::PowerSample> samples,
              usage::read_power_log(options.power, began));
  return about(usage::compare_power(chips, samples), options.power);
}

Outcome<Exit> reconcile(const ReconcileOptions& options, const Session& session) {
  if (options.sacct.empty() && options.power.empty()) {
    return refuse(errc::usage_wrong, "reconcile",
                  "Specify what to compare the usage with: --sacct FILE, --power FILE or both.");
  }
  DAYMARK_CHECK(month_argument(options.month));
  DAYMARK_TRY(const usage::CollectedUsage home, home_usage({}));
  usage::Comparisons out;
  if (!options.sacct.empty()) {
    DAYMARK_TRY(const usage::Accounting accounting, usage::read_sacct(options.sacct));
    DAYMARK_TRY(out, home.compare_with(accounting, options.month));
  }
  if (!options.power.empty()) {
    DAYMARK_TRY(usage::Comparisons more, against_power(options, home.records()));
    std::ranges::move(more, std::back_inserter(out));
  }
  session.print_text(usage::to_json(out), usage::to_text(out));
  return exit_of(usage::all_agree(out));
}

}  // namespace

void add_usage_reconcile(CLI::App& family, Session& session) {
  auto options = std::make_shared<ReconcileOptions>();
  CLI::App* command = family.add_subcommand(
      "reconcile", "Compare recorded GPU usage with Slurm accounting and the machine's power log");
  command->add_option(
      "--sacct", options->sacct,
      "File with the output of `sacct -P`, including JobIDRaw, AllocTRES and Elapsed");
  command->add_option("--month", options->month,
                      "Month that the accounting covers (UTC), for example 2026-12. Jobs from "
                      "other months are not reported as missing from it");
  command->add_option("--power", options->power,
                      "Power log from the management controller (BMC): a table of time and watts");
  command->add_option(
      "--power-began", options->power_began,
      "Start time of the power log (RFC 3339), if its times are seconds since the start");
  command->footer(
      "Example: daymark usage reconcile --month 2026-12 --sacct sacct.txt --power bmc.csv");
  session.on_run(*command, [options, &session] { return reconcile(*options, session); });
}

}  // namespace daymark::cli
