#include "daymark/usage/reconcile/reconcile.h"

#include <algorithm>

#include <fmt/format.h>

#include "daymark/base/json.h"
#include "daymark/base/text.h"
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

/// The usage of a job is unknown if one of its lines was skipped.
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

namespace {

using nlohmann::ordered_json;

ordered_json comparison_json(const Comparison& one) {
  return {{"subject", one.subject},
          {"quantity", one.quantity},
          {"unit", one.unit},
          {"counted", one.counted},
          {"told", one.told ? ordered_json(*one.told) : ordered_json()},
          {"accepted", {one.accepted.low, one.accepted.high}},
          {"agrees", one.agrees()},
          {"cause", one.cause},
          {"conclusive", one.is_conclusive}};
}

std::string comparison_text(const Comparison& one) {
  if (!one.is_conclusive) {
    return fmt::format("{}: {} could not be compared, because {}.\n", sanitise(one.subject),
                       one.quantity, one.cause);
  }
  const std::string told =
      one.told ? fmt::format("the other source reports {:.2f} {} ({:.2f} to {:.2f} would agree)",
                             *one.told, one.unit, one.accepted.low, one.accepted.high)
               : "the other source reports nothing";
  return fmt::format("{}: {}: Daymark counted {:.2f} {}, but {}.\n  Likely cause: {}.\n",
                     sanitise(one.subject), one.quantity, one.counted, one.unit, told, one.cause);
}

ordered_json comparisons_json(const Comparisons& comparisons) {
  ordered_json list = ordered_json::array();
  std::ranges::transform(comparisons, std::back_inserter(list), comparison_json);
  return {{"agrees", all_agree(comparisons)}, {"comparisons", std::move(list)}};
}

std::string differences_text(const Comparisons& comparisons) {
  constexpr std::size_t shown_max = 20;
  std::string out;
  std::size_t count = 0;
  for (const Comparison& one : comparisons) {
    if (!one.agrees() && ++count <= shown_max) out += comparison_text(one);
  }
  if (count <= shown_max) return out;
  return out + fmt::format("Use --json to see the other {} differences.\n", count - shown_max);
}

}  // namespace

Range machine_joules(double gpu_joules, double chip_seconds) {
  constexpr double sensor_error = 0.05;
  constexpr double losses = 0.3;
  constexpr double watts_beside_a_gpu = 400;
  return {gpu_joules * (1 - sensor_error),
          gpu_joules * (1 + losses) + watts_beside_a_gpu * chip_seconds};
}

bool all_agree(const Comparisons& comparisons) {
  return std::ranges::all_of(comparisons, &Comparison::agrees);
}

std::string to_json(const Comparisons& comparisons) {
  return print_json(comparisons_json(comparisons), 2);
}

std::string to_text(const Comparisons& comparisons) {
  if (comparisons.empty()) return "There were no values to compare.\n";
  return differences_text(comparisons) +
         fmt::format("{} of {} values agree.\n",
                     std::ranges::count_if(comparisons, &Comparison::agrees), comparisons.size());
}

bool Reconciliation::is_complete() const {
  return !(accounting && accounting->may_be_incomplete()) && !(power && power->may_be_incomplete());
}

std::string to_json(const Reconciliation& reconciliation) {
  const auto& [comparisons, accounting, power] = reconciliation;
  ordered_json out = comparisons_json(comparisons);
  out["complete"] = reconciliation.is_complete();
  if (!reconciliation.is_complete()) out["agrees"] = false;
  if (accounting) out["input"] = printed_json(daymark::to_json(*accounting));
  if (power) {
    out[accounting ? "power_input" : "input"] = printed_json(daymark::to_json(*power));
  }
  return print_json(out, 2);
}

std::string to_text(const Reconciliation& reconciliation, Language language) {
  const auto& [comparisons, accounting, power] = reconciliation;
  std::string out;
  if (accounting) out += "Slurm's accounting:\n" + daymark::to_text(*accounting, language);
  if (power) out += "Power log:\n" + daymark::to_text(*power, language);
  if (reconciliation.is_complete()) return out + to_text(comparisons);
  return out + differences_text(comparisons) +
         fmt::format(
             "The comparison is incomplete, for the reasons above. "
             "Values compared: {}. Differences: {}.\n",
             std::ranges::count_if(comparisons, &Comparison::is_conclusive),
             std::ranges::count_if(comparisons, &Comparison::differs));
}

}  // namespace daymark::usage
