#include <algorithm>

#include <fmt/format.h>

#include "daymark/usage/reconcile.h"
#include "daymark/usage/statement_columns.h"

namespace daymark::usage {

namespace {

constexpr double seconds_an_hour = 3600;
constexpr double joules_a_kilowatt_hour = 3.6e6;

double chip_seconds_of(const ledger::Sums& use) {
  return static_cast<double>(use.chip_millis.value) / 1000;
}

/// The records are those of one machine.
double share_of_machine(double whole, const AccountedJob& job) {
  return whole / std::max(job.nodes, 1.0);
}

std::string cause_of_time(const AccountedJob& job, double counted) {
  if (!job.gpu_seconds) {
    return "the accounting data lists no GPUs. Set AccountingStorageTRES=gres/gpu in slurm.conf, "
           "and include the columns AllocTRES and Elapsed in the sacct output";
  }
  if (job.state.starts_with("RUNNING")) return "the job was still running when sacct was run";
  const double told = share_of_machine(*job.gpu_seconds, job) / seconds_an_hour;
  if (job.nodes > 1 && counted > 0) {
    return fmt::format("the job's GPUs were not spread evenly over its {} machines", job.nodes);
  }
  if (counted == 0) {
    return "no usage record names this job. It ran on another machine, before metering began, or "
           "without Daymark's prolog";
  }
  return counted < told
             ? "part of the job was not metered, because the service was stopped or a GPU was lost"
             : "the job used GPUs that Slurm did not allocate to it (ConstrainDevices=yes in "
               "cgroup.conf prevents that), or its epilog did not run";
}

Comparison time_of(const std::string& name, const AccountedJob& job, const ledger::Sums& use) {
  constexpr double share = 0.02;
  constexpr double least = 60 / seconds_an_hour;
  Comparison out{name, "GPU time", "h", hours_of(use), {}, {}, {}};
  const double tolerance = out.counted * share + least;
  out.accepted = {std::max(0.0, out.counted - tolerance), out.counted + tolerance};
  if (job.gpu_seconds) out.told = share_of_machine(*job.gpu_seconds, job) / seconds_an_hour;
  if (!out.agrees()) out.cause = cause_of_time(job, out.counted);
  return out;
}

Comparison energy_of(const std::string& name, const AccountedJob& job, const ledger::Sums& use) {
  const Range range = machine_joules(static_cast<double>(use.joules.value), chip_seconds_of(use));
  const double told = share_of_machine(*job.joules, job);
  Comparison out{name, "energy", "kWh", kilowatt_hours_of(use), {}, {}, {}};
  out.told = told / joules_a_kilowatt_hour;
  out.accepted = {range.low / joules_a_kilowatt_hour, range.high / joules_a_kilowatt_hour};
  if (told < range.low) {
    out.cause =
        "Slurm's energy meter misses the GPUs: acct_gather_energy/rapl measures only the CPUs";
  } else if (told > range.high) {
    out.cause =
        "Slurm charges the whole machine's energy to each job on it, so its value is only correct "
        "for a job that has the machine to itself";
  }
  return out;
}

/// A job that the accounting lacks.
Comparison unaccounted(const StatementLine& line) {
  return {line.job,
          "GPU time",
          "h",
          hours_of(line.use),
          {},
          {},
          "the job is missing from the accounting data. Run sacct for the whole period (-S, -E) "
          "and for all users (-a), and include JobIDRaw, which array jobs need"};
}

}  // namespace

Comparisons compare_jobs(const Statement& statement, const Accounting& accounting) {
  Comparisons out;
  std::map<std::string, ledger::Sums, std::less<>> counted;
  for (const StatementLine& line : statement.lines) {
    const std::string_view number = slurm_job_of(line.job);
    if (number.empty()) continue;
    counted.emplace(number, line.use);
    if (!accounting.jobs.contains(number)) out.push_back(unaccounted(line));
  }
  for (const auto& [number, job] : accounting.jobs) {
    const auto found = counted.find(number);
    const ledger::Sums use = found == counted.end() ? ledger::Sums{} : found->second;
    if (use.chip_millis.value == 0 && job.gpu_seconds.value_or(0) == 0) continue;
    out.push_back(time_of("slurm:" + number, job, use));
    if (job.joules && use.joules.value > 0) out.push_back(energy_of("slurm:" + number, job, use));
  }
  return out;
}

}  // namespace daymark::usage
