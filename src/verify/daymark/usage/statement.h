// What chips were used for, by month, chip, job and whose job it was: sums of kept records, held
// against the totals that each chip signed.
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

/// The records that were kept of one chip, and the ledger that it attested.
struct ChipRecords {
  std::string name;
  std::vector<ledger::UsageRecord> records;
  ledger::Head ledger;
  /// The time of the attestation, or 0 if the chip had left its fleet by then.
  UnixMillis in_fleet_at = {};  // NOLINT(readability-redundant-member-init)
  /// Only the chip's own host has it.
  std::vector<ActivityInterval> activity = {};  // NOLINT(readability-redundant-member-init)
};

/// What lines are made of; what is not asked for is summed up.
struct StatementOptions {
  bool by_month = true;
  bool by_chip = false;
  bool by_job = false;
  std::string month;  ///< "2026-12" in UTC: this one alone; empty: all
  bool by_user = false;
  bool by_account = false;
  bool by_partition = false;
  bool by_program = false;
  bool by_host = false;  ///< Only a fleet's report has hosts.
};

/// Stands for what no label tells of a job. Time without any job has empty text there.
inline constexpr std::string_view not_known = "?";

struct StatementLine {
  std::string month;  ///< that in which a record began
  std::string chip;
  std::string job;  ///< its name, or its id in 32 hexadecimal digits where no label has one
  std::uint64_t records = 0;
  ledger::Sums use;
  std::string user;
  std::string account;
  std::string partition;
  std::string program = {};  // NOLINT(readability-redundant-member-init)
  std::string host = {};     // NOLINT(readability-redundant-member-init)
  Activity activity = {};    // NOLINT(readability-redundant-member-init)
};

/// Somebody was refused an accelerator, which a chip counted: no use, and in no line.
struct StatementRefusal {
  std::string chip;
  RefusedAttempt what;  ///< without a device where no label tells it; `when` is then the record's
};

/// An emergency opening of the gate on a GPU's host.
struct StatementOpening {
  std::string chip;
  RecordedOpening what;
};

/// How far a chip's kept records account for its ledger.
struct ChipCoverage {
  std::string name;
  std::uint64_t counted = 0;  ///< by the chip
  std::uint64_t kept = 0;     ///< of those
  ledger::Sums totals;        ///< signed by the chip, whatever was kept
  bool is_proven = false;     ///< the chip's signature covers each record that is kept
  bool is_complete = false;   ///< and no other one belongs to what was asked
  /// Where the month had not ended when the chip signed: how far the signature reaches.
  std::optional<UnixMillis> up_to = {};  // NOLINT(readability-redundant-member-init)
  /// It is unknown if a proof hides records of the period.
  std::optional<GpuTime> time = {};  // NOLINT(readability-redundant-member-init)
};

struct Statement {
  std::vector<StatementLine> lines;  ///< in the order of statement_columns()
  ledger::Sums total;                ///< of the lines
  std::vector<ChipCoverage> chips;
  StatementOptions options;
  std::vector<StatementRefusal> refusals;       ///< of the month that was asked for
  std::vector<StatementOpening> openings = {};  ///< of that month too
  /// The sum over all GPUs, if it is known for each of them.
  std::optional<GpuTime> time = {};      // NOLINT(readability-redundant-member-init)
  bool lacks_time_before_steps = false;  ///< Some job has JobLabel::from_first_step.

  /// Whether every line is what the chips signed, and nothing is missing.
  [[nodiscard]] bool is_proven() const;
};

/// Jobs of one name make one line, whatever their ids. Records beyond a chip's ledger are left out:
/// it counted them after it attested. Errors: errc::ledger_overflow.
[[nodiscard]] Result<Statement> state_usage(std::span<const ChipRecords> chips,
                                            const StatementOptions& options,
                                            const JobLabels& labels = {});

[[nodiscard]] std::string to_json(const Statement& statement);
[[nodiscard]] std::string to_text(const Statement& statement);
/// RFC 4180, with a line of names. Text that a spreadsheet would take for a formula begins with an
/// apostrophe. The columns for program and host are present only if they were asked for.
[[nodiscard]] std::string to_csv(const Statement& statement);

}  // namespace daymark::usage
