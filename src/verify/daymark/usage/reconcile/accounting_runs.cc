#include <algorithm>
#include <map>
#include <tuple>

#include "daymark/usage/reconcile/accounting_runs_internal.h"

namespace daymark::usage::internal {

namespace {

/// Removes the runs that `is_dropped` selects, and counts them as skipped. It sees them in order.
template <class Predicate>
void drop_runs(std::vector<JobRun>& runs, const std::string& id, SkipReason reason,
               InputSummary& summary, Predicate is_dropped) {
  std::erase_if(runs, [&](const JobRun& run) {
    if (!is_dropped(run)) return false;
    summary.skip(reason, {run.line}, id);
    return true;
  });
}

/// Exports for adjacent periods both list a job that ran in both, and the earlier one may have
/// seen it while it was still running.
void drop_repeated_runs(std::vector<JobRun>& runs, const std::string& id, InputSummary& summary) {
  std::map<std::size_t, const JobRun*> first;
  std::set<std::uint32_t> repeated;
  bool has_ended = false;
  double longest_running = 0;
  for (const JobRun& run : runs) {
    const auto [seen, is_new] = first.try_emplace(run.content, &run);
    if (!is_new && (!run.may_recur || seen->second->section != run.section)) {
      repeated.insert(run.line);
    }
    if (run.kind > RunKind::decimal_job) continue;
    has_ended = has_ended || run.has_ended;
    if (run.is_running) longest_running = std::max(longest_running, run.gpu_seconds);
  }
  drop_runs(runs, id, SkipReason::duplicate, summary,
            [&](const JobRun& run) { return repeated.contains(run.line); });
  drop_runs(runs, id, SkipReason::superseded, summary, [&](const JobRun& run) {
    return run.is_running && (has_ended || run.gpu_seconds < longest_running);
  });
}

/// Marks everything but the job's own runs as a step.
void settle_run_kinds(std::vector<JobRun>& runs) {
  const RunKind best = std::ranges::min_element(runs, {}, &JobRun::kind)->kind;
  if (best == RunKind::step) return;
  // If nothing else tells the job from its steps, it is the longest line.
  const JobRun* const longest = &*std::ranges::max_element(runs, {}, [&](const JobRun& run) {
    return std::tuple(run.kind == best, run.gpu_seconds, run.joules);
  });
  for (JobRun& run : runs) {
    const bool is_run = run.kind == best && (best != RunKind::decimal || &run == longest);
    run.kind = is_run ? RunKind::job : RunKind::step;
  }
}

void add_run_energy(const JobRun& run, double share, AccountedJob& job) {
  if (run.joules == 0) return;
  job.joules = job.joules.value_or(0) + run.joules;
  job.node_joules = job.node_joules.value_or(0) + run.joules * share;
}

void add_run(const JobRun& run, AccountedJob& job) {
  const auto nodes = static_cast<double>(run.nodes);
  if (run.labels) {
    job.user = run.labels->user;
    job.account = run.labels->account;
    job.partition = run.labels->partition;
    if (!job.state.starts_with("RUNNING")) job.state = run.labels->state;
  }
  job.nodes = std::max(job.nodes, nodes);
  job.has_gpus = job.has_gpus || run.has_gpus;
  job.reaches_month_limit = job.reaches_month_limit || run.reaches_month_limit;
  job.exceeds_month = job.exceeds_month || run.exceeds_month;
  const auto selected = static_cast<double>(run.selected_nodes);
  job.selected_nodes = std::max(job.selected_nodes, selected);
  add_run_energy(run, selected / nodes, job);
  if (!run.has_gpus || !run.has_time) return;
  job.gpu_seconds = job.gpu_seconds.value_or(0) + run.gpu_seconds;
  job.node_gpu_seconds = job.node_gpu_seconds.value_or(0) + run.gpu_seconds * selected / nodes;
}

/// Steps count only for the energy of a job whose own lines state none.
void add_job_steps(const std::string& id, const std::vector<JobRun>& runs, bool has_run,
                   AccountedJob& job, InputSummary& summary) {
  const bool needs_step_energy = has_run && !job.joules;
  for (const JobRun& run : runs) {
    if (run.kind != RunKind::step) continue;
    if (needs_step_energy && run.joules > 0) {
      add_run_energy(run, job.selected_nodes / job.nodes, job);
      summary.use();
    } else {
      // A step that used GPUs shows that its job's line is missing.
      const bool is_orphan = !has_run && run.has_gpus;
      summary.skip(is_orphan ? SkipReason::damaged : SkipReason::unused, {run.line}, id);
    }
  }
}

}  // namespace

std::optional<AccountedJob> combine_runs(const std::string& id, std::vector<JobRun>& runs,
                                         bool by_node, InputSummary& summary) {
  AccountedJob job;
  job.is_elsewhere = by_node && std::ranges::all_of(runs, &JobRun::is_elsewhere);
  if (by_node && !job.is_elsewhere) {
    drop_runs(runs, id, SkipReason::other_node, summary,
              [](const JobRun& run) { return run.is_elsewhere; });
  }
  if (runs.size() > 1) drop_repeated_runs(runs, id, summary);
  settle_run_kinds(runs);
  bool has_run = false;
  for (const JobRun& run : runs) {
    if (run.kind != RunKind::job) continue;
    has_run = true;
    add_run(run, job);
    summary.use();
  }
  add_job_steps(id, runs, has_run, job, summary);
  return has_run ? std::optional(std::move(job)) : std::nullopt;
}

}  // namespace daymark::usage::internal
