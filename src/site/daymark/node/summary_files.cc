#include "daymark/node/summary_files.h"

#include <filesystem>

#include "daymark/base/file.h"
#include "daymark/base/time.h"
#include "daymark/usage/activity_file.h"
#include "daymark/usage/billing/period.h"
#include "daymark/usage/billing/summary_builder.h"
#include "daymark/usage/billing/upload.h"
#include "daymark/usage/record_file.h"

namespace daymark::node {

std::string SummaryFiles::path_of(billing::Day day) const {
  constexpr std::size_t date_length = 10;
  return path_of(to_rfc3339(billing::range_of_day(day).start).substr(0, date_length));
}

std::set<billing::Day> SummaryFiles::days() const {
  std::set<billing::Day> out;
  std::error_code failed;
  for (std::filesystem::directory_iterator at(sources_.directory, failed), end;
       !failed && at != end; at.increment(failed)) {
    if (const auto dates = billing::dates_named(at->path().filename().string()))
      out.insert(dates->first);
  }
  return out;
}

Outcome<billing::Summary> SummaryFiles::read(billing::Day day) const {
  DAYMARK_TRY(const std::vector<Byte> bytes, read_file(path_of(day), billing::upload_size_max));
  return about(billing::parse_summary(bytes), path_of(day));
}

Outcome<SummaryFiles::Extension> SummaryFiles::extend(const std::set<billing::Day>& days,
                                                      const SummaryGoal& goal) const {
  constexpr std::size_t records_at_once = 10'000;
  std::optional<billing::Summary> latest;
  for (auto day = days.rbegin(); !latest && day != days.rend(); ++day)
    if (Outcome<billing::Summary> intact = read(*day)) latest = *std::move(intact);
  Extension out;
  if (latest) out.until = latest->head.until;
  const usage::TimeRange wanted{out.until - billing::summary_overlap,
                                billing::range_of_day(billing::day_max).start};
  DAYMARK_TRY(const auto records,
              usage::read_records_within(sources_.records, wanted, records_at_once));
  out.has_more = records.size() == records_at_once;
  std::set<JobId> jobs;
  usage::TimeRange recorded;
  if (!records.empty()) recorded = {records.front().start, records.back().end};
  for (const ledger::UsageRecord& record : records)
    if (record.job != JobId{}) jobs.insert(record.job);
  DAYMARK_TRY(const auto activity,
              usage::read_activity(usage::activity_file_of(sources_.records), recorded));
  DAYMARK_TRY(const usage::JobLabels labels, usage::read_labels_of(sources_.labels, jobs));
  const billing::SummaryInput input{goal.chip,
                                    records,
                                    activity,
                                    &labels,
                                    goal.whole_hours && !out.has_more,
                                    out.has_more ? std::nullopt : goal.closed_until};
  for (const billing::Summary& summary : extend_summaries(std::move(latest), input)) {
    out.written = make_folder(sources_.directory);
    if (out.written)
      out.written = write_file(path_of(summary.head.day), print_summary(summary), FileMode::secret);
    if (!out.written) break;
    out.days.push_back(summary.head.day);
    out.until = summary.head.until;
  }
  out.has_more = out.has_more && out.written && !out.days.empty();
  return out;
}

}  // namespace daymark::node
