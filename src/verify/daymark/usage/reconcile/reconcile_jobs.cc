#include <algorithm>

#include <fmt/format.h>

#include "daymark/usage/reconcile/reconcile.h"
#include "daymark/usage/statement_columns.h"

namespace daymark::usage {

namespace {

constexpr double seconds_an_hour = 3600;
constexpr double joules_a_kilowatt_hour = 3.6e6;

double chip_seconds_of(const ledger::Sums& use) {
  return static_cast<double>(use.chip_millis.value) / 1000;
}

/// The records cover only the selected nodes, so they are compared with their share of the job.
double node_gpu_hours(const AccountedJob& job) {
  const double even_share = job.gpu_seconds.value_or(0) / std::max(job.nodes, 1.0);
  return job.node_gpu_seconds.value_or(even_share) / seconds_an_hour;
}

std::string cause_of_time(const AccountedJob& job, double counted) {
  if (job.is_elsewhere) {
    return "the accounting places this job on other nodes. If it was requeued, run sacct with -D, "
           "and otherwise check --node";
  }
  if (job.has_gpus && !job.gpu_seconds) {
    return "the accounting does not state how long the job ran. Include the column ElapsedRaw in "
           "the sacct output";
  }
  if (!job.gpu_seconds) {
    return "the accounting data lists no GPUs. Set AccountingStorageTRES=gres/gpu (or gres/npu) "
           "in slurm.conf, and include the columns AllocTRES and Elapsed in the sacct output";
  }
  if (job.state.starts_with("RUNNING")) return "the job was still running when sacct was run";
  const double told = node_gpu_hours(job);
  const std::string dies =
      counted < told ? ", or Slurm counts each die or partition of a card (see --devices-per-gpu)"
                     : "";
  if (job.nodes > job.selected_nodes && counted > 0) {
    return fmt::format("the job's GPUs were not spread evenly over its {} machines{}", job.nodes,
                       dies);
  }
  if (counted == 0) {
    return "no usage record names this job. It ran on another machine, before metering began, or "
           "without Daymark's prolog, or it is an array job and the sacct output lacks JobIDRaw";
  }
  return counted < told
             ? "part of the job was not metered, because the service was stopped or a GPU was "
               "lost" +
                   dies
             : "the job used GPUs that Slurm did not allocate to it (ConstrainDevices=yes in "
               "cgroup.conf prevents that), its epilog did not run, or it was requeued and sacct "
               "ran without -D";
}

Comparison time_of(const std::string& name, const AccountedJob& job, const ledger::Sums& use) {
  constexpr double share = 0.02;
  constexpr double least = 60 / seconds_an_hour;
  Comparison out{name, "GPU time", "h", hours_of(use), {}, {}, {}};
  const double tolerance = out.counted * share + least;
  out.accepted = {std::max(0.0, out.counted - tolerance), out.counted + tolerance};
  if (job.gpu_seconds && !job.is_elsewhere) out.told = node_gpu_hours(job);
  if (!out.agrees()) out.cause = cause_of_time(job, out.counted);
  return out;
}

Comparison energy_of(const std::string& name, const AccountedJob& job, const ledger::Sums& use) {
  const Range range = machine_joules(static_cast<double>(use.joules.value), chip_seconds_of(use));
  const double told = job.node_joules.value_or(*job.joules / std::max(job.nodes, 1.0));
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

/// Without NodeList, these jobs may have run here unrecorded, so they cannot be ignored.
Comparison unplaced_comparison(const UnplacedJobs& jobs) {
  return {jobs.count == 1 ? "slurm:" + jobs.example
                          : fmt::format("{} jobs, such as slurm:{}", jobs.count, jobs.example),
          "GPU time",
          "h",
          0,
          jobs.node_gpu_seconds > 0 ? std::optional(jobs.node_gpu_seconds / seconds_an_hour)
                                    : std::nullopt,
          {},
          "the work ran on other nodes, or it ran here and was not recorded. To tell which, "
          "include the columns NodeList and JobIDRaw in the sacct output"};
}

/// The figures of a job are unknown if one of its lines was skipped.
void excuse_damaged_jobs(const Accounting& accounting, Comparisons& comparisons) {
  for (Comparison& one : comparisons) {
    if (one.agrees() || !accounting.damaged_jobs.contains(slurm_job_of(one.subject))) continue;
    one.is_conclusive = false;
    one.cause =
        "the job's line in the accounting is damaged. Run sacct again, and leave out JobName if "
        "a name contains |";
  }
}

}  // namespace

Comparisons compare_jobs(const Statement& statement, const Accounting& accounting) {
  Comparisons out;
  std::map<std::string, ledger::Sums, std::less<>> counted;
  for (const StatementLine& line : statement.lines) {
    const std::string_view number = slurm_job_of(line.job);
    if (number.empty()) continue;
    // A job that starts containers has a line for each of them.
    ledger::Sums& sum = counted[std::string(number)];
    sum.chip_millis.value += line.use.chip_millis.value;
    sum.joules.value += line.use.joules.value;
    if (!accounting.jobs.contains(number)) out.push_back(unaccounted(line));
  }
  for (const auto& [number, job] : accounting.jobs) {
    const auto found = counted.find(number);
    const ledger::Sums use = found == counted.end() ? ledger::Sums{} : found->second;
    const bool held_gpus = job.gpu_seconds ? *job.gpu_seconds > 0 : job.has_gpus;
    if (use.chip_millis.value == 0 && (!held_gpus || job.is_elsewhere)) continue;
    out.push_back(time_of("slurm:" + number, job, use));
    if (job.joules && use.joules.value > 0 && !job.is_elsewhere) {
      out.push_back(energy_of("slurm:" + number, job, use));
    }
  }
  excuse_damaged_jobs(accounting, out);
  if (accounting.unplaced.count > 0) out.push_back(unplaced_comparison(accounting.unplaced));
  return out;
}

}  // namespace daymark::usage
