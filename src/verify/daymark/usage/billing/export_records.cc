#include "daymark/usage/billing/export_records.h"

#include "daymark/ledger/errors.h"
#include "daymark/usage/accounting_errors.h"
#include "daymark/usage/opening_record.h"
#include "daymark/usage/refused_attempt.h"

namespace daymark::billing {

namespace {

/// A longer record cannot be prorated. Its time is unmetered, as in a summary.
TimeRange counted_time_of(const ledger::UsageRecord& record, const TimeRange& range) {
  const TimeRange time{record.start, record.end};
  return time.length() > days(31) ? TimeRange{} : time.within(range);
}

ExportedShares shares_of_records(const usage::UsageProof& proof, const TimeRange& counted) {
  ExportedShares out;
  std::map<JobId, std::uint32_t> numbers{{JobId{}, 0}};
  for (const ledger::UsageRecord& record : proof.chips.front().chip.records) {
    const TimeRange part = counted_time_of(record, counted);
    if (part.empty()) continue;
    const JobId job = billed_job(record);
    const auto [number, is_new] = numbers.try_emplace(job, numbers.size());
    if (is_new) {
      out.labels.push_back(label_of(job, proof.labels));
      const auto label = proof.labels.find(job);
      if (label != proof.labels.end() && !usage::is_bound(label->second))
        out.unsigned_jobs.push_back(job);
    }
    const TimeRange time{record.start, record.end};
    const ledger::Sums& sums = record.use;
    const Use use{time.length(), sums.joules.value, sums.ops_low.value, sums.ops_high.value};
    out.shares.push_back({part, number->second, prorate(use, time, part)});
  }
  return out;
}

}  // namespace

TimeRange time_shown(const usage::ProvenRecords& proven) {
  const std::vector<ledger::UsageRecord>& records = proven.chip.records;
  TimeRange out{{}, proven.covered_until()};
  for (const usage::HiddenRecords& hidden : proven.hidden) {
    if (records.empty() || (hidden.place != 0 && hidden.place != records.size())) return {};
    if (hidden.place == 0) out.start = records.front().start;
    if (hidden.place != 0) out.end = records.back().end;
  }
  return out;
}

std::vector<TimeRange> metered_by(std::span<const ledger::UsageRecord> records,
                                  const TimeRange& range) {
  std::vector<TimeRange> out;
  for (const ledger::UsageRecord& record : records) {
    const TimeRange part = counted_time_of(record, range);
    if (part.empty()) continue;
    if (out.empty() || out.back().end != part.start) out.push_back(part);
    out.back().end = part.end;
  }
  return out;
}

JobId billed_job(const ledger::UsageRecord& record) {
  return usage::is_refusal(record) || usage::is_opening(record) ? JobId{} : record.job;
}

Result<ExportedShares> verify_excerpt(ByteView excerpt, const Export& source,
                                      const TimeRange& counted,
                                      const std::optional<std::string>& account) {
  DAYMARK_TRY(const usage::UsageProof proof, usage::verify_usage_proof(excerpt));
  const usage::ProvenRecords& proven = proof.chips.front();
  if (proof.chips.size() != 1 || proven.id != source.chip) return fail(errc::usage_proof_chip);
  if (proven.chip.ledger.root != source.ledger) return fail(errc::ledger_not_counted);
  ExportedShares out = shares_of_records(proof, counted);
  Millis held;
  for (const Share& share : out.shares) {
    if (length_within(source.metered, share.time) != share.time.length())
      return fail(errc::ledger_not_counted);
    if (account && (share.job == 0 || out.labels[share.job - 1].account != *account))
      return fail(errc::usage_proof_form);
    held = held + share.time.length();
  }
  const bool is_whole = time_shown(proven).within(counted) == counted &&
                        held == length_within(source.metered, counted);
  if (!account && !is_whole) return fail(errc::ledger_not_counted);
  return out;
}

}  // namespace daymark::billing
