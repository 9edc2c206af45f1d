// Condenses a GPU's usage records into daily summaries.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "daymark/ledger/record.h"
#include "daymark/usage/activity.h"
#include "daymark/usage/billing/summary.h"

namespace daymark::billing {

/// The records that are read for a summary must begin this long before its end, so that they
/// include the whole interval of the meter in which it ends.
inline constexpr Millis summary_overlap = minutes(5);

/// A day's summary grows no further once it has about this size, which takes some thousand jobs.
/// The rest of that day is unmetered.
inline constexpr std::size_t summary_size_max = std::size_t{400} << 10U;

struct SummaryInput {
  ChipId chip;
  std::span<const ledger::UsageRecord> records;  ///< In order of time.
  std::span<const usage::ActivityInterval> activity;
  const usage::JobLabels* labels = nullptr;  ///< Not null.
  /// Whether to stop at the last full hour. A share that has been signed is never extended, so
  /// summaries that end within an hour are larger.
  bool whole_hours = true;
  /// If this is set, the GPU has left its fleet and will record nothing more before this time.
  std::optional<UnixMillis> closed_until = {};
};

/// Returns the summaries that the records change or add after `latest`, oldest first. What `latest`
/// has stays as it is. The records of an interval that may still get more are left for the next
/// call.
[[nodiscard]] std::vector<Summary> extend_summaries(std::optional<Summary> latest,
                                                    const SummaryInput& input);

}  // namespace daymark::billing
