// Reads the output of `sacct`. Each line that can concern the selected nodes becomes a JobRun. At
// the end, all runs with the same job ID are combined into one job.
#include "daymark/usage/reconcile/accounting.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <filesystem>
#include <map>
#include <memory>
#include <optional>
#include <sstream>
#include <string>
#include <tuple>
#include <vector>

#include <fmt/format.h>

#include "daymark/base/errors.h"
#include "daymark/base/text.h"
#include "daymark/base/time.h"
#include "daymark/usage/reconcile/accounting_lines_internal.h"
#include "daymark/usage/reconcile/accounting_phrases_internal.h"

namespace daymark::usage {
namespace {

/// A spreadsheet can turn job 7 into "7.0", and step "7.0" into "7". Among the lines of a job,
/// those of the first of these kinds that occurs are its runs, and all others are steps.
enum class RunKind : std::uint8_t {
  job,            ///< "7"
  decimal_job,    ///< "7.0" with a user, a partition or a billing count, which steps lack.
  ownerless_job,  ///< "7" with empty cells for the user and the partition.
  decimal,        ///< "7.0" without such signs.
  step,           ///< "7.batch", "7.1"
};

struct RunLabels {
  std::string user;
  std::string account;
  std::string partition;
  std::string state;
  std::string node_list;
};

/// One line. It is small, because a file without NodeList needs one for each job of the cluster.
struct JobRun {
  std::uint32_t line = 0;
  std::uint32_t section = 0;  ///< See AccountingLines::section().
  RunKind kind = RunKind::job;
  bool has_gpus = false;
  bool has_time = false;
  bool is_running = false;
  bool has_ended = false;  ///< Its state is final, so no later run follows.
  bool is_elsewhere = false;
  /// Whether an equal line can be another run, as when a job is requeued twice after the same time.
  bool may_recur = false;
  bool reaches_month_limit = false;
  bool exceeds_month = false;
  float nodes = 1;
  float selected_nodes = 1;  ///< The number of its nodes whose share is compared.
  double gpu_seconds = 0;
  double joules = 0;
  std::size_t content = 0;            ///< A hash of the cells that distinguish runs.
  std::unique_ptr<RunLabels> labels;  ///< Null for steps and for jobs that are only counted.
};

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

/// Uses or skips each of `runs` in `summary`. Returns nothing if they are all steps. If
/// `by_node` is set and some runs are on this node, the others are skipped.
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

using internal::AccountingColumn;
using internal::AccountingLine;

/// Whether Slurm never runs a job again after this state. It can requeue after all others.
bool is_final_job_state(std::string_view state) {
  constexpr std::array<std::string_view, 6> states{"COMPLETED", "FAILED",   "CANCELLED",
                                                   "TIMEOUT",   "DEADLINE", "OUT_OF_ME"};
  return std::ranges::any_of(
      states, [&](std::string_view one) { return starts_with_ignore_case(state, one); });
}

struct SacctReading {
  Accounting accounting;
  std::string likely_node;  ///< Set only if no line names SacctOptions::node.
};

/// Keeps only the lines that can concern the selected nodes, so that other nodes' jobs need no
/// memory.
class SacctReader {
 public:
  SacctReader(DecodingStream& input, const SacctOptions& options)
      : options_(options),
        lines_(input, out_.input),
        nodes_(options.node.empty() || !options.nodes.empty() ? options.nodes
                                                              : std::vector{options.node}) {}

  Outcome<SacctReading> read() && {
    out_.input.format = "sacct";
    while (true) {
      DAYMARK_TRY(const std::optional<AccountingLine> line, lines_.next());
      if (!line) break;
      take_line(*line);
    }
    std::string likely_node = has_hosts_ && !names_node_ ? common_node() : "";
    while (!runs_.empty()) {
      auto job = runs_.extract(runs_.begin());
      add_job(job.key(), job.mapped());
    }
    add_node_note();
    out_.broken_lines = out_.input.rows_skipped(SkipReason::damaged);
    out_.damaged_jobs = lines_.damaged_jobs();
    return SacctReading{std::move(out_), std::move(likely_node)};
  }

 private:
  [[nodiscard]] bool is_recorded(std::string_view job) const {
    return !options_.recorded_jobs || options_.recorded_jobs->contains(job);
  }

  /// Why `line` is irrelevant if this host did not record its job.
  [[nodiscard]] std::optional<SkipReason> reason_to_skip(const AccountingLine& line,
                                                         bool is_elsewhere) const {
    if (is_elsewhere) return SkipReason::other_node;
    if (line.gpus.value_or(0) == 0) return SkipReason::not_accelerator;
    if (nodes_.names().empty() || line.seconds == 0) return SkipReason::unused;
    return std::nullopt;
  }

  /// True if the file ends within the line's NodeList, which may have named another selected node.
  [[nodiscard]] bool may_have_lost_node(const AccountingLine& line,
                                        const std::vector<std::string_view>& selected) const {
    if (line.gpus.value_or(0) == 0 || lines_.has_line_end()) return false;
    return std::ranges::any_of(nodes_.names(), [&](const std::string& node) {
      return std::ranges::count(selected, node) == 0 && lines_.may_have_lost(node, line);
    });
  }

  void take_line(const AccountingLine& line) {
    const bool is_placed = line.hosts && !nodes_.names().empty();
    const std::vector<std::string_view> selected =
        is_placed ? nodes_.find_in(*line.hosts) : std::vector<std::string_view>();
    const bool is_here = !selected.empty();
    if (is_placed && may_have_lost_node(line, selected)) return lines_.skip_damaged_job();
    out_.named_nodes.insert(selected.begin(), selected.end());
    has_hosts_ = has_hosts_ || is_placed;
    names_node_ = names_node_ || is_here;
    counts_gpus_ = counts_gpus_ || line.gpus.has_value();
    const bool is_known = is_recorded(line.job);
    const std::optional<SkipReason> reason = reason_to_skip(line, is_placed && !is_here);
    if (!is_known && reason) return lines_.skip(*reason);
    JobRun run = run_of(line);
    if (run.kind == RunKind::step && !line.joules && line.job == last_job_) {
      return lines_.skip(SkipReason::unused);
    }
    run.is_elsewhere = is_placed && !is_here;
    run.selected_nodes = std::clamp(static_cast<float>(selected.size()), 1.0F, run.nodes);
    if (run.kind != RunKind::step) last_job_ = line.job;
    if (run.kind != RunKind::step && (is_known || is_here)) run.labels = labels_of_line();
    runs_[std::string(line.job)].push_back(std::move(run));
  }

  [[nodiscard]] RunKind kind_of(const AccountingLine& line) const {
    using enum AccountingColumn;
    if (line.step.find_first_not_of('0') != std::string_view::npos) return RunKind::step;
    const bool lists_owners = lines_.has(user) || lines_.has(partition);
    const bool is_like_job = lists_owners
                                 ? !lines_.cell(user).empty() || !lines_.cell(partition).empty()
                                 : lines_.cell(allocated).contains("billing=");
    if (!line.step.empty()) return is_like_job ? RunKind::decimal_job : RunKind::decimal;
    return lists_owners && !is_like_job ? RunKind::ownerless_job : RunKind::job;
  }

  [[nodiscard]] double cards_of(const AccountingLine& line) const {
    const double devices = line.gpus.value_or(0);
    if (options_.devices_per_gpu <= 1) return devices;
    return std::ceil(devices / line.nodes / options_.devices_per_gpu) * line.nodes;
  }

  void place_in_month(const AccountingLine& line, const Month& month, JobRun& run) const {
    const auto start = from_rfc3339(std::string(lines_.cell(AccountingColumn::start)) + "Z");
    if (!start || line.seconds.value_or(0) == 0) return;
    const double seconds_left = static_cast<double>((month.end - *start).value) / 1000;
    run.reaches_month_limit = *start <= month.begin || *line.seconds >= seconds_left;
    run.exceeds_month = *start < month.begin || *line.seconds > seconds_left;
  }

  [[nodiscard]] JobRun run_of(const AccountingLine& line) const {
    using enum AccountingColumn;
    JobRun run;
    run.line = static_cast<std::uint32_t>(lines_.number());
    run.section = lines_.section();
    run.kind = kind_of(line);
    run.has_gpus = line.gpus.has_value();
    run.has_time = line.seconds.has_value();
    run.is_running = starts_with_ignore_case(lines_.cell(state), "RUNNING");
    run.has_ended = is_final_job_state(lines_.cell(state));
    run.may_recur = !run.has_ended && !run.is_running && !lines_.has(start) && !lines_.has(submit);
    run.nodes = static_cast<float>(std::min(line.nodes, double{HostList::size_max}));
    run.gpu_seconds = cards_of(line) * line.seconds.value_or(0);
    if (options_.month) place_in_month(line, *options_.month, run);
    run.joules = line.joules.value_or(0);
    run.content = std::hash<std::string>()(
        fmt::format("{}|{}|{}|{}|{}|{}|{}|{}", line.step, static_cast<int>(run.kind),
                    lines_.cell(state), lines_.cell(start), lines_.cell(submit),
                    lines_.cell(node_list), run.gpu_seconds, run.joules));
    return run;
  }

  [[nodiscard]] std::unique_ptr<RunLabels> labels_of_line() const {
    using enum AccountingColumn;
    const auto text = [this](AccountingColumn column) { return std::string(lines_.cell(column)); };
    return std::make_unique<RunLabels>(text(user), text(account), text(partition),
                                       ascii_upper(text(state)), text(node_list));
  }

  void add_job(const std::string& id, std::vector<JobRun>& runs) {
    const bool is_listed =
        std::ranges::any_of(runs, [](const JobRun& run) { return run.labels != nullptr; });
    std::optional<AccountedJob> job = combine_runs(id, runs, names_node_, out_.input);
    if (!job) return;
    // If the accounting lists GPUs at all, a job without any had none.
    if (counts_gpus_ && !job->has_gpus) job->gpu_seconds = 0;
    if (is_listed) {
      out_.jobs.emplace_hint(out_.jobs.end(), id, *std::move(job));
      return;
    }
    if (out_.unplaced.count++ == 0) out_.unplaced.example = id;
    out_.unplaced.node_gpu_seconds += job->node_gpu_seconds.value_or(0);
  }

  /// Returns the only node that every recorded job ran on, or an empty string.
  [[nodiscard]] std::string common_node() const {
    std::optional<std::set<std::string>> common;
    for (const auto& [id, runs] : runs_) {
      std::string lists;
      for (const JobRun& run : runs) {
        if (run.labels && run.is_elsewhere) lists += run.labels->node_list + ",";
      }
      const std::optional<HostList> hosts = HostList::parse(lists);
      if (!hosts || hosts->size() == 0) continue;
      if (!common) {
        const std::vector<std::string> names = hosts->names();
        common.emplace(names.begin(), names.end());
      }
      std::erase_if(*common, [&](const std::string& name) { return !hosts->contains(name); });
    }
    return common && common->size() == 1 ? *common->begin() : "";
  }

  void add_node_note() {
    if (!has_hosts_ || !options_.nodes.empty()) return;
    const std::string node = sanitise(options_.node);
    if (names_node_) {
      out_.input.add_note({"node", accounting_phrase::node_used.format_all(node)});
    } else {
      out_.input.add_note(
          {"node_not_named", accounting_phrase::node_not_named.format_all(node), true});
    }
  }

  const SacctOptions& options_;
  Accounting out_;
  internal::AccountingLines lines_;
  internal::SelectedNodes nodes_;
  std::map<std::string, std::vector<JobRun>, std::less<>> runs_;
  std::string last_job_;      ///< The ID of the last line that was kept and may be a job.
  bool has_hosts_ = false;    ///< Some line has a NodeList, and there is a node to look for.
  bool names_node_ = false;   ///< Some NodeList includes such a node.
  bool counts_gpus_ = false;  ///< Some line lists GPUs.
};

Outcome<SacctReading> read_sacct_stream(std::istream& input, const SacctOptions& options) {
  DAYMARK_TRY(const auto decoded, DecodingStream::open(input, options.encoding));
  return SacctReader(*decoded, options).read();
}

Outcome<SacctReading> read_sacct_file(const std::string& path, const SacctOptions& options) {
  DAYMARK_TRY(const auto file, internal::open_compared_file(path));
  Outcome<SacctReading> out = read_sacct_stream(*file, options);
  if (!out) return refuse(out.error().error.code, path, out.error().detail);
  return out;
}

}  // namespace

Result<Accounting> parse_sacct(const std::string& text, const SacctOptions& options) {
  std::istringstream input(text);
  Outcome<SacctReading> out = read_sacct_stream(input, options);
  if (out) return std::move(out->accounting);
  return fail(out.error().error.code, field::line, out.error().error.offset);
}

Result<Accounting> parse_sacct(const std::string& text) {
  return parse_sacct(text, {});
}

Outcome<Accounting> read_sacct(const std::string& path, const SacctOptions& options) {
  DAYMARK_TRY(SacctReading first, read_sacct_file(path, options));
  std::error_code ignored;
  const bool can_reread = path != "-" && std::filesystem::is_regular_file(path, ignored);
  if (!options.may_infer_node || first.likely_node.empty() || !can_reread) {
    return std::move(first.accounting);
  }
  SacctOptions inferred = options;
  inferred.node = first.likely_node;
  DAYMARK_TRY(SacctReading second, read_sacct_file(path, inferred));
  second.accounting.input.notes = {
      {"node_inferred", accounting_phrase::node_inferred.format_all(sanitise(options.node),
                                                                    sanitise(inferred.node))}};
  return std::move(second.accounting);
}

Outcome<Accounting> read_sacct(const std::string& path) {
  return read_sacct(path, {});
}

std::set<std::string, std::less<>> slurm_jobs_in(const JobLabels& labels) {
  std::set<std::string, std::less<>> out;
  for (const auto& [id, label] : labels) {
    if (const std::string_view job = slurm_job_of(label.name); !job.empty()) out.emplace(job);
  }
  return out;
}

void complete_labels(const Accounting& accounting, JobLabels& labels) {
  for (auto& [id, label] : labels) {
    const auto job = accounting.jobs.find(slurm_job_of(label.name));
    if (job == accounting.jobs.end()) continue;
    if (label.user.empty()) label.user = job->second.user;
    if (label.account.empty()) label.account = job->second.account;
    if (label.partition.empty()) label.partition = job->second.partition;
  }
}

}  // namespace daymark::usage
