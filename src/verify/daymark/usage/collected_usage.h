// The signed usage records of all GPUs of one installation, from which reports and proofs are made.
#pragma once

#include <string>
#include <vector>

#include "daymark/usage/disclosure/disclosure_choice.h"
#include "daymark/usage/reconcile/accounting.h"
#include "daymark/usage/reconcile/reconcile.h"

namespace daymark::usage {

/// Optional sources of job labels. An empty path is skipped.
struct LabelFiles {
  std::string labels;
  std::string sacct;
  std::string sacct_encoding = {};  ///< Empty to detect it.
};

struct CollectedUsage {
  std::vector<AttestedRecords> chips;
  /// The unbroken series of records of each GPU. There is one series unless records were lost.
  std::vector<std::vector<AttestedRecords>> series;
  JobLabels labels;
  /// What was read from LabelFiles::sacct to complete the labels.
  std::optional<InputSummary> label_input = {};

  /// Adds a GPU that has just signed its ledger, and reads its records and checkpoints. Records
  /// that the signature does not cover yet are left out. With a `month`, it reads only what the
  /// report and the proof of that month need. Errors: those of reading the files.
  [[nodiscard]] Outcome<void> read_chip(AttestedRecords attested, const std::string& records_file,
                                        const std::optional<Month>& month = {});

  /// Sets `labels` and `label_input`. If GPUs have been read, it leaves out the installation's
  /// labels that none of their records has. Errors: errc::file_not_opened if `files.labels` does
  /// not exist, and those of read_job_labels() and read_sacct().
  [[nodiscard]] Outcome<void> read_labels(const std::string& installation_file,
                                          const LabelFiles& files);

  /// Returns a copy of the records of all GPUs.
  [[nodiscard]] std::vector<ChipRecords> records() const;

  /// Returns the series that contains all of a GPU's records of the month, or null if one of them
  /// is lost. An empty month means all months.
  [[nodiscard]] const AttestedRecords* whole_month(std::size_t chip,
                                                   const std::string& month) const;

  /// Like state_usage(), but a GPU also counts as proven if it lost records only in other months.
  [[nodiscard]] Result<Statement> statement(const StatementOptions& options) const;

  /// Selects records for a proof, and omits GPUs that have none. The result points into this
  /// object. Errors: errc::ledger_not_counted if no series contains all of a GPU's selected
  /// records.
  [[nodiscard]] Outcome<std::vector<ShownRecords>> select(const RecordChoice& choice) const;

  /// Compares jobs with Slurm's accounting, which may list either the whole of a job that spans
  /// several months or its part in `month`. The energy of such a part is not compared. A job that
  /// the accounting lacks is reported only if it ran in `month`. Adds a warning to
  /// Accounting::input if no recorded job ran in `month` or there is nothing to compare. Errors:
  /// errc::ledger_overflow.
  [[nodiscard]] Result<Comparisons> compare_with(Accounting& accounting,
                                                 const std::string& month) const;
};

}  // namespace daymark::usage
