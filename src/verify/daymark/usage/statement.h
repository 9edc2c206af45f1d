// Adds up the stored usage records by month, GPU, job and owner, and compares them with the totals
// that each GPU signed.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "daymark/ledger/sum_tree.h"
#include "daymark/usage/activity.h"
#include "daymark/usage/job_labels.h"
#include "daymark/usage/opening_record.h"
#include "daymark/usage/refused_attempt.h"

namespace daymark::usage {

/// The stored records of one GPU, and the ledger that it attested.
struct ChipRecords {
  std::string name;
  std::vector<ledger::UsageRecord> records;
  ledger::Head ledger;
  /// The time of the attestation, or 0 if the chip had left its fleet by then.
  UnixMillis in_fleet_at = {};  // NOLINT(readability-redundant-member-init)
  /// Only the chip's own host has it.
  std::vector<ActivityInterval> activity = {};  // NOLINT(readability-redundant-member-init)
};

/// Selects the columns that lines are grouped by. Usage is summed over all others.
struct StatementOptions {
  bool by_month = true;
  bool by_chip = false;
  bool by_job = false;
  std::string month;  ///< One month in UTC, such as "2026-12", or empty for all.
  bool by_user = false;
  bool by_account = false;
  bool by_partition = false;
  bool by_program = false;
  bool by_host = false;  ///< Only a fleet's report has hosts.
};

/// The text for a job's field that no label states. Time without a job has an empty text instead.
inline constexpr std::string_view not_known = "?";

struct StatementLine {
  std::string month;  ///< The month in which the records began.
  std::string chip;
  std::string job;  ///< Its name or, without a label, its ID as 32 hexadecimal digits.
  std::uint64_t records = 0;
  ledger::Sums use;
  std::string user;
  std::string account;
  std::string partition;
  std::string program = {};  // NOLINT(readability-redundant-member-init)
  std::string host = {};     // NOLINT(readability-redundant-member-init)
  Activity activity = {};    // NOLINT(readability-redundant-member-init)
};

/// A refused attempt to use a GPU. The ledger records it, but it has no usage and is in no line.
struct StatementRefusal {
  std::string chip;
  RefusedAttempt what;  ///< Without a label, it has no device, and `when` is from the record.
};

/// An emergency opening of the gate on a GPU's host.
struct StatementOpening {
  std::string chip;
  RecordedOpening what;
};

/// How much of a GPU's ledger its stored records cover.
struct ChipCoverage {
  std::string name;
  std::uint64_t counted = 0;  ///< The number of records in the ledger.
  std::uint64_t kept = 0;     ///< How many of them are stored.
  ledger::Sums totals;        ///< Signed by the GPU, including records that are lost.
  bool is_proven = false;     ///< The GPU's signature covers every stored record.
  bool is_complete = false;   ///< No record of the requested period is missing, either.
  /// If the GPU signed before the end of the month, the time up to which its signature applies.
  std::optional<UnixMillis> up_to = {};  // NOLINT(readability-redundant-member-init)
  /// It is unknown if a proof hides records of the period.
  std::optional<GpuTime> time = {};  // NOLINT(readability-redundant-member-init)
};

struct Statement {
  std::vector<StatementLine> lines;  ///< In the order of statement_columns().
  ledger::Sums total;                ///< The sum of the lines.
  std::vector<ChipCoverage> chips;
  StatementOptions options;
  std::vector<StatementRefusal> refusals;       ///< In the requested month.
  std::vector<StatementOpening> openings = {};  ///< In the requested month.
  /// The sum over all GPUs, if it is known for each of them.
  std::optional<GpuTime> time = {};      // NOLINT(readability-redundant-member-init)
  bool lacks_time_before_steps = false;  ///< Some job has JobLabel::from_first_step.

  /// True if the GPUs signed the records behind every line, and none is missing.
  [[nodiscard]] bool is_proven() const;
};

/// Jobs with the same name share a line, even if their IDs differ. Records that a GPU added after
/// its attestation are left out. Errors: errc::ledger_overflow.
[[nodiscard]] Result<Statement> state_usage(std::span<const ChipRecords> chips,
                                            const StatementOptions& options,
                                            const JobLabels& labels = {});

[[nodiscard]] std::string to_json(const Statement& statement);
[[nodiscard]] std::string to_text(const Statement& statement);
/// RFC 4180, with a header. Text that a spreadsheet would take for a formula begins with an
/// apostrophe. The columns for program and host are present only if they were requested.
[[nodiscard]] std::string to_csv(const Statement& statement);

}  // namespace daymark::usage
