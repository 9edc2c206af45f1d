// Which records are disclosed.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "daymark/usage/disclosure/disclosure.h"

namespace daymark::usage {

/// What a record must meet; what is left empty is met by all.
struct RecordChoice {
  std::string chip;
  std::string job;  ///< its name, one of the names in it, or its id in hexadecimal
  std::optional<Month> month;
  std::vector<std::uint64_t> numbers;  ///< places in the chip's ledger, from 0
};

[[nodiscard]] ShownRecords choose_records(const AttestedRecords& from, const RecordChoice& choice,
                                          const JobLabels& labels);

/// The records of a month with the one before and the one after: they prove that no other was
/// counted in it. Without a month, all.
[[nodiscard]] ShownRecords choose_whole_month(const AttestedRecords& from,
                                              const std::optional<Month>& month);

/// The labels of jobs that the chosen records of this month name, as far as a statement by these
/// options shows them.
[[nodiscard]] JobLabels labels_shown(std::span<const ShownRecords> chips,
                                     const StatementOptions& options, const JobLabels& labels);

}  // namespace daymark::usage
