#include "daymark/base/hex.h"
#include "daymark/usage/statement_columns.h"
#include "daymark/usage/statement_tally_internal.h"

namespace daymark::usage::internal {

namespace {

std::string known(const std::string& text) {
  return text.empty() ? std::string(not_known) : text;
}

}  // namespace

LineKey key_of(const StatementLine& line) {
  LineKey out;
  for (const StatementColumn& column : statement_columns())
    out.push_back(line.*column.text);
  return out;
}

TimeRange recorded_range(const ChipRecords& chip, bool has_first,
                         const std::optional<Month>& month) {
  // The latest minutes are still in the meter when the chip signs.
  constexpr Millis recording_delay = minutes(5);
  if (chip.records.empty()) return {};
  TimeRange out{chip.records.front().start, chip.records.back().end};
  if (chip.in_fleet_at > out.end + recording_delay) out.end = chip.in_fleet_at;
  if (!month) return out;
  if (!has_first) out.start = month->begin;
  return out.within({month->begin, month->end});
}

GpuTime divide_time(std::span<const ledger::UsageRecord> records, const TimeRange& range) {
  GpuTime out;
  UnixMillis done = range.start;
  for (const ledger::UsageRecord& record : records) {
    const TimeRange part = TimeRange{record.start, record.end}.within({done, range.end});
    if (part.empty()) continue;
    done = part.end;
    const bool is_job = record.job != JobId{} && !is_refusal(record) && !is_opening(record);
    Millis& sum = is_job ? out.allocated : out.free;
    sum = sum + part.length();
  }
  out.unmetered = range.length() - out.allocated - out.free;
  return out;
}

std::optional<GpuTime> total_time(std::span<const ChipCoverage> chips) {
  GpuTime out;
  for (const ChipCoverage& chip : chips) {
    if (!chip.time) return std::nullopt;
    out.add(*chip.time);
  }
  return out;
}

void Tally::name_job(const JobId& job, StatementLine& line) const {
  if (job == JobId{}) return;
  const auto found = labels_.find(job);
  const JobLabel none;
  const JobLabel& label = found == labels_.end() ? none : found->second;
  if (options_.by_job) line.job = label.name.empty() ? to_hex(job.view()) : label.name;
  if (options_.by_user) line.user = known(label.user);
  if (options_.by_account) line.account = known(label.account);
  if (options_.by_partition) line.partition = known(label.partition);
  if (options_.by_program) line.program = known(label.program);
}

StatementLine& Tally::line_of(const std::string& chip, const JobId& job) {
  StatementLine line;
  if (options_.by_month) line.month = month_.name;
  if (options_.by_chip) line.chip = chip;
  name_job(job, line);
  if (const auto label = labels_.find(job); label != labels_.end() && label->second.from_first_step)
    lacks_time_before_steps_ = true;
  const LineKey key = key_of(line);
  return lines_.try_emplace(key, std::move(line)).first->second;
}

void Tally::add_refusal(const std::string& chip, const ledger::UsageRecord& record) {
  const auto label = labels_.find(record.job);
  std::optional<RefusedAttempt> told;
  if (label != labels_.end()) told = refusal_of(label->second);
  if (!told) told.emplace().when = record.start;
  refusals_.push_back({chip, *std::move(told)});
}

void Tally::add_opening(const std::string& chip, const ledger::UsageRecord& record) {
  const auto label = labels_.find(record.job);
  const auto told = label == labels_.end() ? std::nullopt : opening_of(label->second);
  openings_.push_back({chip, told.value_or(RecordedOpening{record.start})});
}

Result<void> Tally::add(const std::string& chip, std::span<const ledger::UsageRecord> records,
                        std::span<const ActivityInterval> activity) {
  // The records of a job are usually consecutive, so its line is looked up only once.
  StatementLine* line = nullptr;
  JobId job;
  for (const ledger::UsageRecord& record : records) {
    if (!month_.holds(record.start)) {
      month_ = month_of(record.start);
      line = nullptr;
    }
    if (!options_.month.empty() && month_.name != options_.month) continue;
    if (is_refusal(record)) {
      add_refusal(chip, record);
      continue;
    }
    if (is_opening(record)) {
      add_opening(chip, record);
      continue;
    }
    if (line == nullptr || record.job != job) line = &line_of(chip, record.job);
    job = record.job;
    ++line->records;
    line->activity.add(activity_during(activity, {record.start, record.end}));
    DAYMARK_TRY(line->use, ledger::add(line->use, record.use));
  }
  return ok();
}

Result<Statement> Tally::finish() && {
  Statement out;
  out.options = options_;
  out.lacks_time_before_steps = lacks_time_before_steps_;
  out.refusals = std::move(refusals_);
  out.openings = std::move(openings_);
  for (auto& [key, line] : lines_) {
    DAYMARK_TRY(out.total, ledger::add(out.total, line.use));
    out.lines.push_back(std::move(line));
  }
  return out;
}

}  // namespace daymark::usage::internal
