// Sums records into lines.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "daymark/usage/statement.h"
#include "daymark/usage/statement_month.h"

namespace daymark::usage::internal {

/// The text in each of a line's columns. Lines with the same key are added up.
using LineKey = std::vector<std::string>;

[[nodiscard]] LineKey key_of(const StatementLine& line);

/// Returns the time that a GPU's records and signature cover, from its first record until it signed
/// or left the fleet. `has_first` says whether the records include the ledger's first.
[[nodiscard]] TimeRange recorded_range(const ChipRecords& chip, bool has_first,
                                       const std::optional<Month>& month);

/// Divides `range` by the records, which must include all that overlap it.
[[nodiscard]] GpuTime divide_time(std::span<const ledger::UsageRecord> records,
                                  const TimeRange& range);

/// Returns nothing unless the time of every chip is known.
[[nodiscard]] std::optional<GpuTime> total_time(std::span<const ChipCoverage> chips);

/// Not thread-safe. The constructor's arguments must outlive it.
class Tally {
 public:
  Tally(const StatementOptions& options, const JobLabels& labels)
      : options_(options), labels_(labels) {}

  /// Errors: errc::ledger_overflow.
  [[nodiscard]] Result<void> add(const std::string& chip,
                                 std::span<const ledger::UsageRecord> records,
                                 std::span<const ActivityInterval> activity = {});

  /// Errors: errc::ledger_overflow.
  [[nodiscard]] Result<Statement> finish() &&;

 private:
  [[nodiscard]] StatementLine& line_of(const std::string& chip, const JobId& job);
  void name_job(const JobId& job, StatementLine& line) const;
  void add_opening(const std::string& chip, const ledger::UsageRecord& record);
  void add_refusal(const std::string& chip, const ledger::UsageRecord& record);

  const StatementOptions& options_;
  const JobLabels& labels_;
  std::map<LineKey, StatementLine> lines_;
  std::vector<StatementRefusal> refusals_;
  std::vector<StatementOpening> openings_;
  bool lacks_time_before_steps_ = false;
  Month month_;  ///< The month of the last record that was added.
};

}  // namespace daymark::usage::internal
