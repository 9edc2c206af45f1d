#include "daymark/usage/collected_usage.h"

#include <algorithm>
#include <cmath>

#include "daymark/base/errors.h"
#include "daymark/base/path_exists.h"
#include "daymark/ledger/errors.h"
#include "daymark/usage/activity_file.h"
#include "daymark/usage/disclosure/disclosure_format_internal.h"
#include "daymark/usage/ledger_checkpoints.h"
#include "daymark/usage/reconcile/accounting_phrases_internal.h"
#include "daymark/usage/record_file.h"

namespace daymark::usage {

namespace {

std::map<std::string, double, std::less<>> gpu_seconds_by_slurm_job(const Statement& statement) {
  std::map<std::string, double, std::less<>> out;
  for (const StatementLine& line : statement.lines) {
    out[std::string(slurm_job_of(line.job))] +=
        static_cast<double>(line.use.chip_millis.value) / 1000;
  }
  return out;
}

/// The jobs of which the accounting has only the part within the month. That is so if sacct ran
/// with -T, or if a job was requeued and had another run in another month. The file does not say
/// which is the case, so a job counts as truncated if its time is nearer to that part.
std::set<std::string, std::less<>> truncated_jobs(const Accounting& accounting,
                                                  const Statement& all, const Statement& in_month) {
  auto parts = gpu_seconds_by_slurm_job(in_month);
  std::set<std::string, std::less<>> out;
  for (const auto& [id, whole] : gpu_seconds_by_slurm_job(all)) {
    const auto job = accounting.jobs.find(id);
    if (job == accounting.jobs.end() || !job->second.node_gpu_seconds) continue;
    const double told = job->second.is_elsewhere ? 0 : *job->second.node_gpu_seconds;
    const double part = parts[id];
    if (part == 0 && told > 0) continue;
    if (std::abs(told - part) < std::abs(told - whole)) out.insert(id);
  }
  return out;
}

/// Drops the checkpoints that the month does not need, and returns the time between the others. A
/// proof includes the record before the month and the record after it.
TimeRange keep_checkpoints_around(const Month& month, std::vector<LedgerCheckpoint>& checkpoints) {
  TimeRange out{{}, {std::numeric_limits<std::int64_t>::max()}};
  const auto first_from = [&](UnixMillis time) {
    return std::ranges::lower_bound(checkpoints, time, {}, &LedgerCheckpoint::next_start);
  };
  if (!std::ranges::is_sorted(checkpoints, {}, &LedgerCheckpoint::next_start)) return out;
  if (const auto after = first_from(month.end); checkpoints.end() - after > 1) {
    checkpoints.erase(after + 2, checkpoints.end());
    out.end = checkpoints.back().next_start;
  }
  if (const auto inside = first_from(month.begin); inside != checkpoints.begin()) {
    checkpoints.erase(checkpoints.begin(), inside - 1);
    out.start = checkpoints.front().next_start;
  }
  return out;
}

std::uint64_t records_before(const LedgerCheckpoint& checkpoint) {
  const auto tree = ledger::SumTree::load(checkpoint.ledger, internal::any_peak);
  return tree ? tree->size().value : 0;
}

}  // namespace

Outcome<void> CollectedUsage::read_chip(AttestedRecords attested, const std::string& records_file,
                                        const std::optional<Month>& month) {
  ChipRecords& chip = attested.chip;
  DAYMARK_TRY(auto checkpoints, read_checkpoints(checkpoint_file_of(records_file)));
  std::uint64_t counted = chip.ledger.size.value;
  if (month) {
    const TimeRange needed = keep_checkpoints_around(*month, checkpoints);
    if (needed.start != UnixMillis{})
      counted -= std::min(counted, records_before(checkpoints.front()));
    DAYMARK_TRY(chip.records, read_records_within(records_file, needed));
  } else {
    DAYMARK_TRY(chip.records, read_intact_records(records_file));
  }
  if (chip.records.size() > counted) chip.records.resize(counted);
  if (!chip.records.empty()) {
    const TimeRange recorded{chip.records.front().start, chip.records.back().end};
    DAYMARK_TRY(chip.activity, read_activity(activity_file_of(records_file), recorded));
  }
  series.push_back(provable_series(attested, checkpoints));
  chips.push_back(std::move(attested));
  return {};
}

std::vector<ChipRecords> CollectedUsage::records() const {
  std::vector<ChipRecords> out;
  out.reserve(chips.size());
  for (const AttestedRecords& chip : chips)
    out.push_back(chip.chip);
  return out;
}

const AttestedRecords* CollectedUsage::whole_month(std::size_t chip,
                                                   const std::string& month) const {
  const auto found = std::ranges::find_if(series[chip], [&](const AttestedRecords& part) {
    return covers_month(part, month_named(month), chips[chip].chip.ledger);
  });
  return found == series[chip].end() ? nullptr : &*found;
}

Result<Statement> CollectedUsage::statement(const StatementOptions& options) const {
  DAYMARK_TRY(Statement out, state_usage(records(), options, labels));
  for (std::size_t i = 0; i < out.chips.size(); ++i) {
    if (whole_month(i, options.month) == nullptr) continue;
    out.chips[i].is_proven = out.chips[i].is_complete = true;
  }
  return out;
}

Outcome<std::vector<ShownRecords>> CollectedUsage::select(const RecordChoice& choice) const {
  std::vector<ShownRecords> shown;
  for (std::size_t i = 0; i < chips.size(); ++i) {
    const auto choose = [&](const AttestedRecords& from) {
      return choose_records(from, choice, labels);
    };
    ShownRecords chosen;
    for (const AttestedRecords& part : series[i]) {
      ShownRecords other = choose(part);
      if (other.places.size() > chosen.places.size()) chosen = std::move(other);
    }
    if (chosen.places.size() < choose(chips[i]).places.size()) {
      return refuse(errc::ledger_not_counted, chips[i].chip.name,
                    "records next to the selected ones are missing or were changed");
    }
    if (chosen.places.empty()) continue;
    shown.push_back(std::move(chosen));
  }
  return shown;
}

Result<Comparisons> CollectedUsage::compare_with(Accounting& accounting,
                                                 const std::string& month) const {
  const std::vector<ChipRecords> all_records = records();
  StatementOptions by_job{false, false, true, {}};
  DAYMARK_TRY(Statement all, state_usage(all_records, by_job, labels));
  by_job.month = month;
  DAYMARK_TRY(const Statement in_month, state_usage(all_records, by_job, labels));
  std::erase_if(all.lines, [&](const StatementLine& line) {
    return !accounting.jobs.contains(slurm_job_of(line.job)) &&
           std::ranges::find(in_month.lines, line.job, &StatementLine::job) == in_month.lines.end();
  });
  const auto truncated = truncated_jobs(accounting, all, in_month);
  const auto is_truncated = [&](const StatementLine& line) {
    return truncated.contains(slurm_job_of(line.job));
  };
  std::erase_if(all.lines, is_truncated);
  std::ranges::copy_if(in_month.lines, std::back_inserter(all.lines), is_truncated);
  // sacct -T does not truncate a job's energy.
  for (const std::string& id : truncated)
    accounting.jobs.at(id).joules.reset();
  Comparisons out = compare_jobs(all, accounting);
  const bool has_jobs = std::ranges::any_of(
      in_month.lines, [](const StatementLine& line) { return !slurm_job_of(line.job).empty(); });
  if (!month.empty() && !has_jobs) {
    accounting.input.add_note(
        {"empty_month", accounting_phrase::empty_month.format_all(month), true});
  } else if (out.empty()) {
    accounting.input.add_note({"no_jobs", accounting_phrase::no_jobs, true});
  }
  return out;
}

Outcome<void> CollectedUsage::read_labels(const std::string& installation_file,
                                          const LabelFiles& files) {
  std::set<JobId> jobs;
  for (const AttestedRecords& chip : chips) {
    for (const ledger::UsageRecord& record : chip.chip.records)
      jobs.insert(record.job);
  }
  DAYMARK_TRY(labels, chips.empty() ? read_job_labels(installation_file)
                                    : read_labels_of(installation_file, jobs));
  if (!files.labels.empty()) {
    if (!path_exists(files.labels)) return refuse(errc::file_not_opened, files.labels);
    DAYMARK_TRY(JobLabels more, read_job_labels(files.labels));
    labels.merge(more);
  }
  if (files.sacct.empty()) return {};
  const SacctOptions options{.encoding = files.sacct_encoding,
                             .recorded_jobs = slurm_jobs_in(labels)};
  DAYMARK_TRY(Accounting accounting, read_sacct(files.sacct, options));
  complete_labels(accounting, labels);
  label_input = std::move(accounting.input);
  return {};
}

}  // namespace daymark::usage
