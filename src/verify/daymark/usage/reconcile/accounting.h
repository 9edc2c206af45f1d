// Reads Slurm's job accounting: the output of `sacct`, as people save it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "daymark/base/failure.h"
#include "daymark/base/input/input_summary.h"
#include "daymark/usage/job_labels.h"
#include "daymark/usage/statement_month.h"

namespace daymark::usage {

/// The sum of all runs of a job. A requeued job has several. A value that the accounting does not
/// state is absent.
struct AccountedJob {
  std::string user;
  std::string account;
  std::string partition;
  std::string state;                  ///< Such as "COMPLETED".
  double nodes = 1;                   ///< The most nodes of any run.
  std::optional<double> gpu_seconds;  ///< Allocated GPUs x elapsed time, on all nodes.
  std::optional<double> joules;       ///< The energy of all nodes, by Slurm's meter.
  /// The share of the selected nodes, summed over the runs. If it is absent, the share is the
  /// total / `nodes`.
  std::optional<double> node_gpu_seconds = {};
  std::optional<double> node_joules = {};
  bool has_gpus = false;      ///< It was allocated GPUs, even if its time is unknown.
  bool is_elsewhere = false;  ///< NodeList places all of its runs on other nodes.
  double selected_nodes = 1;  ///< The most nodes of any run that SacctOptions selects.
  /// A run touches or crosses the start or the end of SacctOptions::month.
  bool reaches_month_limit = false;
  bool exceeds_month = false;  ///< A run crosses one of them, which `sacct -T` would prevent.
};

/// Jobs with GPUs that this host did not record, and whose nodes the file does not state.
struct UnplacedJobs {
  std::uint64_t count = 0;
  double node_gpu_seconds = 0;
  std::string example;  ///< The ID of one of them.
};

struct Accounting {
  std::map<std::string, AccountedJob, std::less<>> jobs;  ///< By SLURM_JOB_ID.
  std::uint64_t broken_lines = 0;  ///< The lines that `input` lists as damaged.
  UnplacedJobs unplaced = {};
  InputSummary input = {};
  /// The job IDs that could be made out in the damaged lines.
  std::set<std::string, std::less<>> damaged_jobs = {};
  std::set<std::string, std::less<>> named_nodes = {};  ///< The selected nodes that a line names.
};

struct SacctOptions {
  std::string encoding = {};  ///< Empty to detect it.
  /// This host's name in NodeList. If it is set, runs on other nodes are skipped. If it is empty,
  /// NodeList selects nothing, and jobs that are not in `recorded_jobs` are skipped.
  std::string node = {};
  /// Whether `node` is only the host name. If no line has that name, read_sacct() then uses the one
  /// node on which all recorded jobs ran, if there is one, and adds a note.
  bool may_infer_node = false;
  /// The IDs of the jobs that this host recorded. If it is absent, all jobs count as recorded.
  std::optional<std::set<std::string, std::less<>>> recorded_jobs = {};
  /// Selects several nodes instead of `node`. The caller reports those that no line names.
  std::vector<std::string> nodes = {};
  /// The number of dies or partitions that Slurm counts for one card. A job's count on each node is
  /// rounded up to whole cards.
  unsigned devices_per_gpu = 1;
  /// Jobs are marked if they reach the limits of this month. The column Start is read as UTC.
  std::optional<Month> month = {};
};

/// Reads `sacct --parsable2` or `--parsable` with any columns in any order, or the same saved by a
/// spreadsheet, from a file of at most 1 GiB or from standard input ("-"). Damaged lines are
/// skipped and listed in Accounting::input. Errors: errc::file_not_opened, errc::file_too_large,
/// those of DecodingStream, errc::accounting_header if no column has the job's ID,
/// errc::accounting_plain, and errc::csv_malformed or errc::number_malformed if every line is
/// damaged.
[[nodiscard]] Outcome<Accounting> read_sacct(const std::string& path, const SacctOptions& options);
[[nodiscard]] Outcome<Accounting> read_sacct(const std::string& path);

/// Like read_sacct(), for text in memory. The offset of an error is the line number.
[[nodiscard]] Result<Accounting> parse_sacct(const std::string& text, const SacctOptions& options);
[[nodiscard]] Result<Accounting> parse_sacct(const std::string& text);

/// The IDs of the Slurm jobs among the labels.
[[nodiscard]] std::set<std::string, std::less<>> slurm_jobs_in(const JobLabels& labels);

/// Fills in the user, account and partition of each Slurm job whose label lacks them.
void complete_labels(const Accounting& accounting, JobLabels& labels);

}  // namespace daymark::usage
