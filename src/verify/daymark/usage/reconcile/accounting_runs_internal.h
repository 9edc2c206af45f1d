// Combines all lines of `sacct` that have the same job ID into one job.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "daymark/usage/reconcile/accounting.h"

namespace daymark::usage::internal {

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

/// Uses or skips each of `runs` in `summary`. Returns nothing if they are all steps. If
/// `by_node` is set and some runs are on this node, the others are skipped.
[[nodiscard]] std::optional<AccountedJob> combine_runs(const std::string& id,
                                                       std::vector<JobRun>& runs, bool by_node,
                                                       InputSummary& summary);

}  // namespace daymark::usage::internal
