// Selects the records and labels that a usage proof discloses.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/usage/disclosure/disclosure.h"

namespace daymark::usage {

/// A filter for records. An empty field matches all records.
struct RecordChoice {
  std::string chip;
  std::string job;  ///< The job's name, one part of that name, or its ID in hexadecimal.
  std::optional<Month> month;
  std::vector<std::uint64_t> numbers;  ///< Indices in the GPU's ledger, from 0.
};

[[nodiscard]] ShownRecords choose_records(const AttestedRecords& from, const RecordChoice& choice,
                                          const JobLabels& labels);

/// Selects the records of a month, and one record on each side to prove that none is left out.
/// Without a month, it selects all records.
[[nodiscard]] ShownRecords choose_whole_month(const AttestedRecords& from,
                                              const std::optional<Month>& month);

/// Returns the labels of the jobs in the selected records of this month, with only the fields that
/// a statement with these options shows.
[[nodiscard]] JobLabels labels_shown(std::span<const ShownRecords> chips,
                                     const StatementOptions& options, const JobLabels& labels);

}  // namespace daymark::usage
