#include "daymark/usage/collected_usage.h"

#include <algorithm>
#include <cmath>
#include <filesystem>

#include "daymark/base/errors.h"
#include "daymark/ledger/errors.h"
#include "daymark/usage/accounting_phrases_internal.h"
#include "daymark/usage/ledger_checkpoints.h"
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

}  // namespace

Outcome<void> CollectedUsage::read_chip(AttestedRecords attested, const std::string& records_file) {
  ChipRecords& chip = attested.chip;
  DAYMARK_TRY(chip.records, read_intact_records(records_file));
  if (chip.records.size() > chip.ledger.size.value) chip.records.resize(chip.ledger.size.value);
  DAYMARK_TRY(const auto checkpoints, read_checkpoints(checkpoint_file_of(records_file)));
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
  DAYMARK_TRY(labels, read_job_labels(installation_file));
  if (!files.labels.empty()) {
    std::error_code ignored;
    if (!std::filesystem::exists(files.labels, ignored))
      return refuse(errc::file_not_opened, files.labels);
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

Outcome<JobLabels> read_all_labels(const std::string& installation_file, const LabelFiles& files) {
  CollectedUsage out;
  DAYMARK_CHECK(out.read_labels(installation_file, files));
  return std::move(out.labels);
}

}  // namespace daymark::usage
