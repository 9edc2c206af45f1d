// The records of a host's usage proof, as a statement counts them (Export in ledger_head.h).
#pragma once

#include "daymark/usage/billing/ledger_head.h"
#include "daymark/usage/disclosure/disclosure.h"

namespace daymark::billing {

/// The time of which the proof shows every record. It is empty if the proof hides records between
/// those that it shows.
[[nodiscard]] TimeRange time_shown(const usage::ProvenRecords& proven);

/// The time within `range` that the records cover, in order.
[[nodiscard]] std::vector<TimeRange> metered_by(std::span<const ledger::UsageRecord> records,
                                                const TimeRange& range);

/// The job that a record is billed to. It is zero for free time, and for the short records that
/// note a refused attempt or an opened gate.
[[nodiscard]] JobId billed_job(const ledger::UsageRecord& record);

struct ExportedShares {
  std::vector<Share> shares;
  std::vector<Label> labels;
  std::vector<JobId> unsigned_jobs;  ///< The GPU signed their names, but not their accounts.
};

/// Verifies an excerpt of the proof that `source` came from, and returns its shares within
/// `counted`. It must show all records of that time, or only records of the `account`. Errors:
/// errc::ledger_not_counted, errc::usage_proof_form, and those of usage::verify_usage_proof.
[[nodiscard]] Result<ExportedShares> verify_excerpt(ByteView excerpt, const Export& source,
                                                    const TimeRange& counted,
                                                    const std::optional<std::string>& account);

}  // namespace daymark::billing
